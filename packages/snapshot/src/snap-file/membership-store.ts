import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, clusterMember } from '../cluster/cluster-member.ts';
import {
  decodeAttributesJson,
  decodeRaftAttributesJson,
  encodeAttributesJson,
  encodeRaftAttributesJson,
  goJsonString,
} from '../cluster/member-json.ts';

/** Number of events that etcd's old store keeps for its watchers. It cannot load a queue of any other length. */
const eventQueueLength = 1_000;

const counters = [
  'getsSuccess',
  'getsFail',
  'setsSuccess',
  'setsFail',
  'deleteSuccess',
  'deleteFail',
  'updateSuccess',
  'updateFail',
  'createSuccess',
  'createFail',
  'compareAndSwapSuccess',
  'compareAndSwapFail',
  'compareAndDeleteSuccess',
  'compareAndDeleteFail',
  'expireCount',
  'watchers',
];

/** The members of a cluster, past and present, and its version. */
export interface KnownMembers {
  readonly members: readonly (Partial<ClusterMember> & Pick<ClusterMember, 'id' | 'peerUrls'>)[];
  readonly removedIds?: readonly bigint[];
  readonly clusterVersion?: string;
}

/**
 * Encodes the content of a `.snap` file: the membership in the format of etcd's old key tree (its `v2store`). etcd up
 * to 3.6 reads the members of the cluster from it. The keys themselves are in the database.
 */
export function encodeMembershipStore(known: KnownMembers): Uint8Array {
  const tree = new StoreTree();
  const members = known.members.map((member) => memberNode(tree, clusterMember(member)));
  const folders = [tree.folder('/0/members', 1, members)];
  const removed = (known.removedIds ?? []).map((id) => tree.leaf(`/0/removed_members/${hexId(id)}`, ''));
  if (removed.length > 0) folders.push(tree.folder('/0/removed_members', 1, removed));
  const { clusterVersion } = known;
  if (clusterVersion !== undefined) folders.push(tree.leaf('/0/version', clusterVersion));
  const root = tree.folder('/', 0, [tree.folder('/0', 0, folders), tree.folder('/1', 0, [])]);
  return new TextEncoder().encode(
    `{"Root":${root.json},"WatcherHub":${emptyHistory()},"CurrentIndex":${tree.index},` +
      `"Stats":{${counters.map((name) => `"${name}":0`).join(',')}},"CurrentVersion":2}`,
  );
}

/** A node of the stored key tree, as far as it is read. */
interface StoredNode {
  readonly Value?: string;
  readonly Children?: Readonly<Record<string, StoredNode>> | null;
}

/** The members of a cluster, past and present. */
export interface MemberList {
  readonly members: readonly ClusterMember[];
  readonly removedIds: readonly bigint[];
}

/**
 * Decodes the members in the content of a `.snap` file. Undefined if it lists none, as that of etcd 3.7. Throws
 * `ClusterJsonError` or a SyntaxError.
 */
export function decodeMembershipStore(content: Uint8Array): MemberList | undefined {
  if (content.length === 0) return undefined;
  const { Root } = JSON.parse(new TextDecoder().decode(content)) as { readonly Root?: StoredNode };
  const folder = (name: string) => Object.entries(Root?.Children?.['0']?.Children?.[name]?.Children ?? {});
  const members = folder('members').map(([id, { Children }]) =>
    clusterMember({
      id: BigInt(`0x${id}`),
      ...decodeRaftAttributesJson(Children?.raftAttributes?.Value || '{}'),
      ...decodeAttributesJson(Children?.attributes?.Value || '{}'),
    }),
  );
  if (members.length === 0) return undefined;
  return { members, removedIds: folder('removed_members').map(([id]) => BigInt(`0x${id}`)) };
}

interface StoreNode {
  readonly name: string;
  readonly json: string;
}

/** Builds nodes. Every leaf gets the next index, as if each had been created by a separate request. */
class StoreTree {
  index = 0;

  leaf(path: string, value: string): StoreNode {
    this.index++;
    return node(path, this.index, value, 'null');
  }

  folder(path: string, index: number, children: readonly StoreNode[]): StoreNode {
    const sorted = children.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    return node(path, index, '', `{${sorted.map(({ name, json }) => `"${name}":${json}`).join(',')}}`);
  }
}

function node(path: string, index: number, value: string, children: string): StoreNode {
  const fields = [
    `"Path":${goJsonString(path)}`,
    `"CreatedIndex":${index}`,
    `"ModifiedIndex":${index}`,
    '"ExpireTime":"0001-01-01T00:00:00Z"',
    `"Value":${goJsonString(value)}`,
    `"Children":${children}`,
  ];
  return { name: path.slice(path.lastIndexOf('/') + 1), json: `{${fields.join(',')}}` };
}

function memberNode(tree: StoreTree, member: ClusterMember): StoreNode {
  const path = `/0/members/${hexId(member.id)}`;
  const leaves = [tree.leaf(`${path}/raftAttributes`, encodeRaftAttributesJson(member))];
  const { index } = tree;
  const attributes = encodeAttributesJson(member);
  if (attributes !== '{}') leaves.push(tree.leaf(`${path}/attributes`, attributes));
  return tree.folder(path, index, leaves);
}

function emptyHistory(): string {
  const events = new Array<string>(eventQueueLength).fill('null').join(',');
  const queue = `{"Events":[${events}],"Size":0,"Front":0,"Back":0,"Capacity":${eventQueueLength}}`;
  return `{"EventHistory":{"Queue":${queue},"StartIndex":0,"LastIndex":0}}`;
}

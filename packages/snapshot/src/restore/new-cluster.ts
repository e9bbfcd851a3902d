import { createHash } from 'node:crypto';
import { shellWord } from '@quorate/go-text';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, clusterMember, memberIdFromPeerUrls } from '../cluster/cluster-member.ts';
import { findLocalMember, parseInitialCluster, parsePeerUrls } from '../cluster/initial-cluster.ts';
import { SnapshotError } from '../snapshot-error.ts';
import type { OldMember } from './old-member.ts';
import { defaultName, type NewMemberOptions } from './restore-options.ts';
import type { StoredMembers } from './stored-members.ts';

const defaultPeerUrl = 'http://localhost:2380';
const defaultToken = 'etcd-cluster';

/** The cluster that a restore founds. */
export interface NewCluster {
  /** In ascending order of their ids. */
  readonly members: readonly ClusterMember[];
  readonly local: ClusterMember;
}

/**
 * The cluster that the options describe as etcdutl's flags do. Undefined if they only name a member, and leave the rest
 * to the snapshot. Throws `invalid-option`.
 */
export function describedCluster(options: NewMemberOptions): NewCluster | undefined {
  const { member, name = defaultName, initialCluster, initialClusterToken = defaultToken } = options;
  if (member !== undefined || (name !== defaultName && initialCluster === undefined)) return undefined;
  const members = parseInitialCluster(initialCluster ?? `${defaultName}=${defaultPeerUrl}`, initialClusterToken);
  const advertised = parsePeerUrls(options.initialAdvertisePeerUrls ?? defaultPeerUrl);
  return { members, local: findLocalMember(members, name, advertised) };
}

/**
 * The cluster of the snapshot's voters, still with their old ids. Learners and members that never started are left out,
 * because a new cluster has only voters, and needs a majority of them. Throws `invalid-option`.
 */
export function derivedCluster(
  options: NewMemberOptions,
  source: string,
  stored: StoredMembers,
  old: OldMember | undefined,
): NewCluster {
  const { initialCluster, initialAdvertisePeerUrls } = options;
  const name = options.member ?? options.name ?? defaultName;
  if (initialCluster === undefined && stored.doubt !== undefined) {
    const all = [...stored.voters, ...stored.others];
    throw invalid(
      `cannot take the members from ${source}, because ${stored.doubt}. Name them on every machine with ` +
        `--initial-cluster NAME=PEER_URL,…${all.length > 0 ? `. It lists ${listOf(all)}` : ''}`,
    );
  }
  const members = initialCluster === undefined ? stored.voters : parseInitialCluster(initialCluster, '');
  // The flags of kubeadm's first control plane name only itself. With those, each machine would found a cluster.
  const isPart = members.length < stored.voters.length && members.every((each) => isAmong(each, stored.voters));
  if (isPart && stored.doubt === undefined) {
    throw invalid(
      `--initial-cluster has only some of the members in ${source} (${namesOf(stored.voters)}). Leave it out to ` +
        'restore all. For a smaller cluster, use --name instead of --member, and an empty --data-dir',
    );
  }
  if (old) requireTodaysMembers(members, initialCluster === undefined ? source : '--initial-cluster', stored, old);
  const local = members.find((member) => member.name === name);
  if (local === undefined) {
    const where = initialCluster === undefined ? source : '--initial-cluster';
    throw invalid(
      stored.others.some((member) => member.name === name) && initialCluster === undefined
        ? `${name} is a learner in ${source}. Restore ${namesOf(members)}, and then add it again with \`member add\``
        : `${where} has no member ${JSON.stringify(name)}, only ${namesOf(members)}. Choose one of those, or name ` +
            'all members of the new cluster with --initial-cluster',
    );
  }
  if (old?.name !== undefined && old.name !== name && members.some((member) => member.name === old.name)) {
    throw invalid(
      `${old.directory} belongs to ${old.name}, not to ${name}. Use --member ${shellWord(old.name)} on this ` +
        'machine, or move that directory away',
    );
  }
  const advertised = initialAdvertisePeerUrls === undefined ? undefined : parsePeerUrls(initialAdvertisePeerUrls);
  if (advertised !== undefined && advertised.join() !== local.peerUrls.toSorted().join()) {
    throw invalid(
      `${name} has the peer URL ${local.peerUrls}, not ${advertised}. Leave out --initial-advertise-peer-urls, or ` +
        'name all members of the new cluster with --initial-cluster',
    );
  }
  return { members, local };
}

/** A member that the restore leaves out goes on with the old data, and several of them may have a quorum. */
function requireTodaysMembers(members: readonly ClusterMember[], where: string, stored: StoredMembers, old: OldMember) {
  const { voters, doubt } = old.members;
  // The old directory may also be older than the snapshot.
  const isKnown = (voter: ClusterMember) =>
    stored.removedIds.includes(hexId(voter.id)) ||
    (where === '--initial-cluster' ? members.some(({ name }) => name === voter.name) : isAmong(voter, members));
  const missing = voters.filter((voter) => !isKnown(voter));
  if (doubt !== undefined || voters.length < 2 || missing.length === 0) return;
  throw invalid(
    `the cluster in ${old.directory} has ${listOf(missing)}, which ${where} lacks. To restore that cluster's members, ` +
      `use this on every machine: --initial-cluster ${shellWord(listOf(voters))}. To restore ${listOf(members)}, ` +
      'stop all others, and move that directory away',
  );
}

/**
 * Gives the members new ids, and so the cluster too. With the old ones, a member of etcd that returns with its old log
 * would win the election and undo the restore. They follow from the data, so every machine finds the same ones, and
 * members that were restored from different snapshots never talk to each other.
 */
export function withNewIds(
  { members, local }: NewCluster,
  { initialClusterToken = defaultToken }: NewMemberOptions,
  stored: StoredMembers,
  fingerprint = '',
): NewCluster {
  const oldIds = stored.voters.map(({ id }) => hexId(id)).sort();
  const token = createHash('sha256')
    .update([initialClusterToken, fingerprint, ...oldIds].join(' '))
    .digest('hex');
  const renewed = ({ name, peerUrls }: ClusterMember) =>
    clusterMember({ id: memberIdFromPeerUrls(peerUrls, token), name, peerUrls: peerUrls.toSorted() });
  return { members: members.map(renewed).sort((a, b) => (a.id < b.id ? -1 : 1)), local: renewed(local) };
}

function isAmong({ name, peerUrls }: ClusterMember, members: readonly ClusterMember[]): boolean {
  return members.some((member) => member.name === name && member.peerUrls.some((url) => peerUrls.includes(url)));
}

function namesOf(members: readonly ClusterMember[]): string {
  return members.map(({ name }) => name).join(', ');
}

/** As in `--initial-cluster`. */
function listOf(members: readonly ClusterMember[]): string {
  return members.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(',');
}

function invalid(message: string): SnapshotError {
  return new SnapshotError('invalid-option', message);
}

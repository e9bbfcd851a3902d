import { type ClusterMember, clusterMember } from './cluster-member.ts';

/** A JSON string as written by Go's encoder, which also escapes characters that are special in HTML scripts. */
export function goJsonString(text: string): string {
  return JSON.stringify(text).replace(/[<>&\u2028\u2029]/g, (character) => {
    return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
}

/** A JSON list of such strings. */
export function goJsonStrings(texts: readonly string[]): string {
  return `[${texts.map(goJsonString).join(',')}]`;
}

/** Thrown if a JSON document about the cluster cannot be read. */
export class ClusterJsonError extends Error {
  override readonly name = 'ClusterJsonError';
  readonly code = 'malformed-json';
}

interface MemberDocument {
  readonly id?: bigint | string;
  readonly peerURLs?: readonly string[] | null;
  readonly isLearner?: boolean;
  readonly name?: string;
  readonly clientURLs?: readonly string[] | null;
  readonly isPromote?: boolean;
  readonly learnersMax?: number;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text, (key, value, context) =>
      key === 'id' && typeof value === 'number' ? BigInt(context.source ?? value) : value,
    );
  } catch (cause) {
    throw new ClusterJsonError(`not a JSON document of a cluster member: ${text.slice(0, 200)}`, { cause });
  }
}

function memberOf(value: unknown): ClusterMember {
  const document = value as MemberDocument | null;
  if (document === null || typeof document !== 'object' || typeof document.id !== 'bigint') {
    throw new ClusterJsonError(`a cluster member's document lacks its id: ${String(value)}`);
  }
  return clusterMember({
    id: document.id,
    peerUrls: document.peerURLs ?? [],
    isLearner: document.isLearner ?? false,
    name: document.name ?? '',
    clientUrls: document.clientURLs ?? [],
  });
}

/**
 * Encodes a member as JSON, as stored in the `members` bucket and in the context of the change that adds it:
 * `{"id":…,"peerURLs":[…],"isLearner":true,"name":"…","clientURLs":[…]}`.
 */
export function encodeMember(member: ClusterMember): string {
  const attributes = attributeFields(member);
  return `{${[`"id":${member.id}`, ...raftAttributeFields(member), ...attributes].join(',')}}`;
}

/** `{"peerURLs":[…],"isLearner":true}` */
export function encodeRaftAttributesJson(member: ClusterMember): string {
  return `{${raftAttributeFields(member).join(',')}}`;
}

/** `{"name":"…","clientURLs":[…]}` */
export function encodeAttributesJson(member: ClusterMember): string {
  return `{${attributeFields(member).join(',')}}`;
}

/** What a member has published about itself. */
export type PublishedAttributes = Pick<ClusterMember, 'name' | 'clientUrls'>;

/** Decodes the output of `encodeAttributesJson`. Throws `ClusterJsonError`. */
export function decodeAttributesJson(text: string): PublishedAttributes {
  const document = parse(text) as MemberDocument | null;
  return { name: document?.name ?? '', clientUrls: document?.clientURLs ?? [] };
}

/** Decodes the output of `encodeRaftAttributesJson`. Throws `ClusterJsonError`. */
export function decodeRaftAttributesJson(text: string): Pick<ClusterMember, 'peerUrls' | 'isLearner'> {
  const document = parse(text) as MemberDocument | null;
  return { peerUrls: document?.peerURLs ?? [], isLearner: document?.isLearner ?? false };
}

function raftAttributeFields({ peerUrls, isLearner }: ClusterMember): string[] {
  return [`"peerURLs":${goJsonStrings(peerUrls)}`, ...(isLearner ? ['"isLearner":true'] : [])];
}

function attributeFields({ name, clientUrls }: ClusterMember): string[] {
  const fields: string[] = [];
  if (name) fields.push(`"name":${goJsonString(name)}`);
  if (clientUrls.length > 0) fields.push(`"clientURLs":${goJsonStrings(clientUrls)}`);
  return fields;
}

/** Decodes the output of `encodeMember`. Throws `ClusterJsonError`. */
export function decodeMember(text: string): ClusterMember {
  return memberOf(parse(text));
}

/** Encodes a list of members, as returned by `GET /members`. */
export function encodeMembers(members: readonly ClusterMember[]): string {
  return `[${members.map(encodeMember).join(',')}]`;
}

/** Decodes the output of `encodeMembers`. Throws `ClusterJsonError`. */
export function decodeMembers(text: string): ClusterMember[] {
  const list = parse(text);
  if (!Array.isArray(list)) throw new ClusterJsonError(`not a list of cluster members: ${text.slice(0, 200)}`);
  return list.map(memberOf);
}

/** Additional data in the entry of a configuration change: the member, and whether the change promotes a learner. */
export interface ConfigChangeContext {
  readonly member: ClusterMember;
  readonly isPromote: boolean;
  /** The `--max-learners` of the member that proposed a learner. etcd neither writes nor reads it. */
  readonly learnersMax?: number;
}

/** The context of an entry that adds or promotes a member. */
export function encodeConfigChangeContext({ member, isPromote, learnersMax }: ConfigChangeContext): string {
  const limit = learnersMax === undefined ? '' : `,"learnersMax":${learnersMax}`;
  return `${encodeMember(member).slice(0, -1)},"isPromote":${isPromote}${limit}}`;
}

/**
 * Decodes the context of a configuration change. In the first entries of a cluster it is only the member, and never a
 * promotion.
 */
export function decodeConfigChangeContext(text: string): ConfigChangeContext {
  const document = parse(text);
  const { isPromote = false, learnersMax } = document as MemberDocument;
  return { member: memberOf(document), isPromote, ...(learnersMax === undefined ? {} : { learnersMax }) };
}

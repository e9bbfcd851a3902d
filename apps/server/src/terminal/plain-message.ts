import { adviceOf } from '@quorate/diagnosis/conditions';
import type { LogFields } from '@quorate/ports';
import type { LogEntry } from '../logging/log-line.ts';

/** A message for a person: what happened, and what to do about it. */
export interface PlainMessage {
  readonly text: string;
  readonly advice?: string;
  /** Messages with the same topic count as the same, although their texts differ; by default, this is the text. */
  readonly topic?: string;
}

/** The topic of requests that took long, which without a quorum all do. */
export const slowRequest = 'slow request';

const omitted = () => undefined;

const otherCluster: PlainMessage = {
  text: 'A member at one of the peer addresses belongs to another cluster, so the two cannot communicate.',
  advice: adviceOf('two-clusters/mismatch'),
};

function otherClusterOrNothing({ error }: LogFields): PlainMessage | undefined {
  return String(error).includes('cluster ID mismatch') ? otherCluster : undefined;
}

/**
 * Log lines that a person needs in other words, or not at all. The latter are the lines that every start with default
 * settings logs, and those about single connections, which `peer became inactive` sums up.
 */
const known: Readonly<
  Record<string, (fields: LogFields, nameOf: (peer: unknown) => unknown) => PlainMessage | undefined>
> = {
  'Running http and grpc server on single port. This is not recommended for production.': omitted,
  "'data-dir' was empty; using default": omitted,
  // If other machines can reach this one, a separate warning says so.
  'serving client traffic insecurely; this is strongly discouraged!': omitted,
  'simple token is not cryptographically signed': omitted,
  'lost TCP streaming connection with remote peer': omitted,
  'prober detected unhealthy status': omitted,
  // Without a quorum, these come with each request. One message with the names of the missing members says it all.
  'waiting for ReadIndex response took too long, retrying': omitted,
  'timed out waiting for read index response (local node might have slow network)': omitted,
  'failed to publish local member to cluster through raft': omitted,
  'the cluster has no quorum: it takes no writes until more members can be reached': (fields) => ({
    text: `The cluster has no quorum, so it takes no writes. Missing: ${plain(fields['missing-members'])}.`,
    advice: `It goes on as soon as ${fields['members-needed'] === 1 ? 'one of them is' : `${fields['members-needed']} of them are`} back.`,
  }),
  // A person has probably suspended it, or the machine has slept.
  'the process was not scheduled': omitted,
  // `request stats` reports the same request.
  'apply request took too long': omitted,
  'request stats': (fields) => ({
    text: `A request took ${fields['time spent']}: ${fields['response type']} ${fields['request content']}`,
    topic: slowRequest,
  }),
  'failed to dial a remote peer': otherClusterOrNothing,
  'rejected a request of a peer': otherClusterOrNothing,
  'peer became inactive (message send to peer failed)': (fields, nameOf) => ({
    text: `Member ${nameOf(fields['peer-id'])} is not responding: ${fields.error}. Retrying until it does.`,
  }),
  'failed to verify flags': ({ error }) => ({
    text: `${error}`,
    advice: 'quorate --help lists all flags with their defaults.',
  }),
  'the member has been permanently removed from the cluster; stopping': () => ({
    text: 'This member was removed from the cluster and is stopping.',
    advice: adviceOf('member-down/removed'),
  }),
};

const diskFull: PlainMessage = {
  text: 'The disk of this member is full, so it stops.',
  advice: adviceOf('disk-full/stopped'),
};

/**
 * Returns a warning or an error in plain words; undefined if it is not worth printing. `nameOf` returns the name of a
 * member, or its id.
 */
export function toPlainMessage(
  { message, fields = {} }: LogEntry,
  nameOf = (peer: unknown): unknown => peer,
): PlainMessage | undefined {
  if (message === 'the member stopped because of an error' && String(fields.error).includes('ENOSPC')) return diskFull;
  if (Object.hasOwn(known, message)) return known[message]?.(fields, nameOf);
  const { 'what-to-do': advice, stacktrace: _, ...details } = fields;
  const listed = Object.entries(details).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name.replaceAll('-', ' ')}: ${plain(value)}`],
  );
  const text = `${message[0]?.toUpperCase() ?? ''}${message.slice(1)}${listed.length > 0 ? ` (${listed.join('; ')})` : ''}`;
  return typeof advice === 'string'
    ? { text, advice: `${advice[0]?.toUpperCase()}${advice.slice(1).replace(/\.$/, '')}.` }
    : { text };
}

function plain(value: unknown): string {
  if (value instanceof Error) return value.message;
  if (Array.isArray(value)) return value.map(plain).join(', ');
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value);
}

import type { SrvRecord } from 'node:dns';
import { SocketAddress } from 'node:net';

/** What a record of each type says. Names have no dot at their end. */
export interface RecordData {
  readonly A: string;
  readonly AAAA: string;
  readonly PTR: string;
  readonly SRV: SrvRecord;
}

export type RecordType = keyof RecordData;

/** A name without a dot at its end, and the type of record that is wanted. */
export interface Question<T extends RecordType = RecordType> {
  readonly name: string;
  readonly type: T;
}

/** The outcome of a question. A `missing` name does not exist, or has no such records. Reasons are in Go's words. */
export type Reply<T> =
  | { readonly kind: 'found'; readonly records: readonly T[] }
  | { readonly kind: 'missing'; readonly server?: string }
  | { readonly kind: 'failed'; readonly reason: string; readonly server?: string };

/** A response that asks for the query to be repeated: over TCP, or without the extensions of RFC 6891. */
export type Repeat = 'over-tcp' | 'without-extensions';

const typeNumbers = { A: 1, PTR: 12, AAAA: 28, SRV: 33 } as const;
const flags = { isResponse: 0x8000, isAuthority: 0x400, isTruncated: 0x200, recurse: 0x100, canRecurse: 0x80 };
const codes = { success: 0, formatError: 1, noSuchName: 3 };
const headerBytes = 12;
const nameBytesMax = 255;

/** Allows responses of 1,232 bytes over UDP, which need no fragments (RFC 6891, section 6.1.2). */
const extensions = Buffer.of(0, 0, 41, 0x04, 0xd0, 0, 0, 0, 0, 0, 0);

/** Follows RFC 1035, section 2.3.4, but allows underscores, which are common in practice. */
export function isDomainName(name: string): boolean {
  return name.length <= nameBytesMax - 2 && name.split('.').every((label) => /^[\w-]{1,63}$/.test(label));
}

/** RFC 1035, section 4.1. The name must be a domain name. */
export function encodeQuery(id: number, { name, type }: Question, hasExtensions: boolean): Buffer {
  const header = [id >> 8, id, flags.recurse >> 8, 0, 0, 1, 0, 0, 0, 0, 0, Number(hasExtensions)];
  const labels = name.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]);
  return Buffer.from([...header, ...labels, 0, 0, typeNumbers[type], 0, 1, ...(hasExtensions ? extensions : [])]);
}

/** Reads a message. Undefined if it is not the response to this query: anybody can send a datagram. */
export function decodeResponse<T extends RecordType>(
  message: Buffer,
  id: number,
  question: Question<T>,
): Reply<RecordData[T]> | Repeat | undefined {
  if (message.length < headerBytes || message.readUInt16BE(0) !== id) return undefined;
  const [bits = 0, questions, answers = 0, , additions] = [2, 4, 6, 8, 10].map((at) => message.readUInt16BE(at));
  const code = bits & 0xf;
  if (!(bits & flags.isResponse)) return undefined;
  // A server that cannot read a query may not repeat the question.
  if (code === codes.formatError) return 'without-extensions';
  const asked = encodeQuery(id, question, false).toString('latin1', headerBytes);
  const end = headerBytes + asked.length;
  if (questions !== 1 || message.toString('latin1', headerBytes, end).toLowerCase() !== asked.toLowerCase()) {
    return questions === 0 && code !== codes.success ? { kind: 'failed', reason: 'server misbehaving' } : undefined;
  }
  if (bits & flags.isTruncated) return 'over-tcp';
  if (code === codes.noSuchName) return { kind: 'missing' };
  if (code !== codes.success) return { kind: 'failed', reason: 'server misbehaving' };
  // Such a server knows nothing about the name, and does not ask others.
  const isLame = answers === 0 && additions === 0 && !(bits & (flags.isAuthority | flags.canRecurse));
  if (isLame) return { kind: 'failed', reason: 'lame referral' };
  try {
    const records = readAnswers(message, end, answers, question.type);
    return records.length > 0 ? { kind: 'found', records } : { kind: 'missing' };
  } catch {
    return { kind: 'failed', reason: 'cannot unmarshal DNS message' };
  }
}

/** The records of one type. Their owner may differ from the question's name, which may be an alias. Throws. */
function readAnswers<T extends RecordType>(message: Buffer, start: number, count: number, type: T): RecordData[T][] {
  const records: RecordData[T][] = [];
  for (let at = start, index = 0; index < count; index++) {
    const fields = readName(message, at).end;
    const data = fields + 10;
    at = data + message.readUInt16BE(fields + 8);
    if (at > message.length) throw new RangeError('a record is cut off');
    if (message.readUInt16BE(fields) === typeNumbers[type]) records.push(readers[type](message.subarray(0, at), data));
  }
  return records;
}

const readers: { readonly [T in RecordType]: (message: Buffer, at: number) => RecordData[T] } = {
  A: (message, at) => [0, 1, 2, 3].map((index) => message.readUInt8(at + index)).join('.'),
  AAAA(message, at) {
    const groups = Array.from({ length: 8 }, (_, index) => message.readUInt16BE(at + 2 * index).toString(16));
    return new SocketAddress({ address: groups.join(':'), family: 'ipv6' }).address;
  },
  PTR: (message, at) => readName(message, at).name,
  SRV: (message, at) => ({
    name: readName(message, at + 6).name,
    port: message.readUInt16BE(at + 4),
    priority: message.readUInt16BE(at),
    weight: message.readUInt16BE(at + 2),
  }),
};

/** RFC 1035, section 4.1.4. `end` is where the next field begins. Throws if the name is malformed. */
function readName(message: Buffer, start: number): { readonly name: string; readonly end: number } {
  const labels: string[] = [];
  let end: number | undefined;
  // The limit also ends a loop of pointers.
  for (let at = start, steps = 0; steps < nameBytesMax; steps++) {
    const length = message.readUInt8(at);
    if (length === 0) return { name: labels.join('.'), end: end ?? at + 1 };
    if (length >= 0xc0) {
      end ??= at + 2;
      at = message.readUInt16BE(at) & 0x3fff;
      continue;
    }
    const label = message.toString('latin1', at + 1, at + 1 + length);
    if (length > 63 || label.includes('.')) break;
    labels.push(label);
    at += 1 + length;
  }
  throw new RangeError('a name is malformed');
}

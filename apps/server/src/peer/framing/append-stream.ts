import { ownEntry, ownMessage } from '@quorate/member';
import { Entry, MessageType, RaftMessage } from '@quorate/protocol';
import { FramingError, lengthBytes, readLength, writeLength } from './length-prefix.ts';
import { checkedLength, freshBytes, isLinkHeartbeat, lendingQueue, writeMessage } from './message-stream.ts';

/** The frame types of a `msgapp` stream (etcd's msgappv2); the first byte of a frame is its type. */
const frameLinkHeartbeat = 0;
const frameEntries = 1;
const frameMessage = 2;

/** Maximum number of entries in a frame. Raft sends about 1 MiB at a time, and an entry takes at least one byte. */
const entriesMax = 16 * 1024 * 1024;

/**
 * Where the entries of the next append are expected to continue. Sender and receiver both track it for each connection.
 */
class Position {
  term = 0;
  index = 0;

  /** Whether an append directly continues the previous one, so that its header can be left out. */
  isContinuedBy(message: RaftMessage): boolean {
    return message.index === this.index && message.logTerm === this.term && message.term === message.logTerm;
  }

  moveBehind(message: RaftMessage): void {
    this.term = message.term;
    this.index = message.entries.at(-1)?.index ?? message.index;
  }
}

/** Encodes the appends of one connection, leaving out what the receiver knows from the previous one. */
export class AppendStreamEncoder {
  readonly #position = new Position();

  /** Encodes messages, each of them a MsgApp or a link heartbeat, into one array. */
  encode(messages: readonly RaftMessage[]): Uint8Array {
    return this.encodeInto(messages, freshBytes);
  }

  /** The same into an array from `allocate`, all of which is overwritten. */
  encodeInto(messages: readonly RaftMessage[], allocate: (size: number) => Uint8Array): Uint8Array {
    const kinds: number[] = [];
    let size = 0;
    for (const message of messages) {
      const kind = this.#nextKind(message);
      kinds.push(kind);
      size += 1 + bodySize(kind, message);
    }
    const out = allocate(size);
    let offset = 0;
    for (let at = 0; at < messages.length; at++) {
      const kind = kinds[at] as number;
      out[offset++] = kind;
      if (kind === frameEntries) offset = writeEntries(messages[at] as RaftMessage, out, offset);
      else if (kind === frameMessage) offset = writeMessage(messages[at] as RaftMessage, out, offset);
    }
    return out;
  }

  #nextKind(message: RaftMessage): number {
    if (isLinkHeartbeat(message)) return frameLinkHeartbeat;
    if (this.#position.isContinuedBy(message)) {
      this.#position.index += message.entries.length;
      return frameEntries;
    }
    this.#position.moveBehind(message);
    return frameMessage;
  }
}

function bodySize(kind: number, message: RaftMessage): number {
  if (kind === frameLinkHeartbeat) return 0;
  if (kind === frameMessage) return lengthBytes + RaftMessage.size(message);
  let size = 2 * lengthBytes;
  for (const entry of message.entries) size += lengthBytes + Entry.size(entry);
  return size;
}

function writeEntries(message: RaftMessage, out: Uint8Array, start: number): number {
  let offset = writeLength(out, start, message.entries.length);
  for (const entry of message.entries) {
    const end = Entry.write(entry, out, offset + lengthBytes);
    writeLength(out, offset, end - offset - lengthBytes);
    offset = end;
  }
  return writeLength(out, offset, message.commit);
}

/** The part of a frame that the decoder reads next. */
type Awaited =
  | { readonly part: 'kind' }
  | { readonly part: 'entry-count' }
  | { readonly part: 'entry-length'; readonly left: number }
  | { readonly part: 'entry'; readonly left: number; readonly length: number }
  | { readonly part: 'commit' }
  | { readonly part: 'message-length' }
  | { readonly part: 'message'; readonly length: number };

const kindAwaited: Awaited = { part: 'kind' };

/**
 * Decodes the appends of one connection from chunks of any size, which it only borrows. Link heartbeats are skipped.
 */
export class AppendStreamDecoder {
  readonly #localId: bigint;
  readonly #remoteId: bigint;
  readonly #position = new Position();
  readonly #queue = lendingQueue();
  #awaited: Awaited = kindAwaited;
  #entries: Entry[] = [];

  /** `localId` is the reader's id and `remoteId` the sender's; most frames leave them out. */
  constructor(localId: bigint, remoteId: bigint) {
    this.#localId = localId;
    this.#remoteId = remoteId;
  }

  /** Adds a chunk and returns the messages that it completes. Throws FramingError or DecodeError. */
  push(chunk: Uint8Array): RaftMessage[] {
    this.#queue.push(chunk);
    const messages: RaftMessage[] = [];
    while (this.#advance(messages)) {}
    return messages;
  }

  /** Reads the next part from the queue; returns false if it is not complete yet. */
  #advance(messages: RaftMessage[]): boolean {
    const awaited = this.#awaited;
    const bytes = this.#queue.take(partLength(awaited));
    if (!bytes) return false;
    switch (awaited.part) {
      case 'kind':
        this.#awaited = awaitedBehind(bytes[0] ?? -1);
        break;
      case 'entry-count':
        this.#entries = [];
        this.#awaited = awaitedEntry(checkedCount(readLength(bytes)));
        break;
      case 'entry-length':
        this.#awaited = { part: 'entry', left: awaited.left, length: checkedLength(readLength(bytes)) };
        break;
      case 'entry':
        this.#entries.push(ownEntry(Entry.decode(bytes)));
        this.#awaited = awaitedEntry(awaited.left - 1);
        break;
      case 'commit':
        messages.push(this.#continuation(readLength(bytes)));
        this.#awaited = kindAwaited;
        break;
      case 'message-length':
        this.#awaited = { part: 'message', length: checkedLength(readLength(bytes)) };
        break;
      case 'message':
        messages.push(this.#whole(ownMessage(RaftMessage.decode(bytes))));
        this.#awaited = kindAwaited;
        break;
    }
    return true;
  }

  /** Rebuilds an append whose frame left out the header. */
  #continuation(commit: number): RaftMessage {
    const { term, index } = this.#position;
    this.#position.index += this.#entries.length;
    return RaftMessage.create({
      type: MessageType.MsgApp,
      from: this.#remoteId,
      to: this.#localId,
      term,
      logTerm: term,
      index,
      entries: this.#entries,
      commit,
    });
  }

  #whole(message: RaftMessage): RaftMessage {
    this.#position.moveBehind(message);
    return message;
  }
}

function partLength(awaited: Awaited): number {
  if (awaited.part === 'kind') return 1;
  return awaited.part === 'entry' || awaited.part === 'message' ? awaited.length : lengthBytes;
}

function awaitedBehind(kind: number): Awaited {
  switch (kind) {
    case frameLinkHeartbeat:
      return kindAwaited;
    case frameEntries:
      return { part: 'entry-count' };
    case frameMessage:
      return { part: 'message-length' };
    default:
      throw new FramingError(`a frame of unknown kind ${kind}`);
  }
}

function awaitedEntry(left: number): Awaited {
  return left === 0 ? { part: 'commit' } : { part: 'entry-length', left };
}

function checkedCount(count: number): number {
  if (count > entriesMax) throw new FramingError(`a frame of ${count} entries; at most ${entriesMax} are accepted`);
  return count;
}

import { allocateOwned, assert, free, isFreed, knob, type OwnedBytes } from '@quorate/ports';
import type { Entry, RaftMessage } from '@quorate/protocol';
import { allocate } from '@quorate/protocol/wire';
import { isKeyWrite } from '../../state/entry/request-envelope.ts';

/** For a smaller entry, a buffer of its own costs more than the garbage collector does. */
const ownedEntryBytesMin = knob('ownedEntryBytesMin', 2048, 16);

/** Raft copies entries but not their data, so the data carries the mark. */
const isReceived = Symbol('isReceived');
type EntryData = Uint8Array & { [isReceived]?: true };

/**
 * Copies the bytes of a message that was decoded from borrowed memory. The large writes among its entries then belong
 * to the member that receives it, which frees them: see {@link ReceivedEntries}.
 */
export function ownMessage(message: RaftMessage): RaftMessage {
  for (const entry of message.entries) ownEntry(entry);
  message.context = copyOf(message.context);
  if (message.snapshot) message.snapshot.data = copyOf(message.snapshot.data);
  for (const response of message.responses) ownMessage(response);
  return message;
}

/** The same for one entry. Other requests than writes of keys are never freed, because the state may refer to them. */
export function ownEntry(entry: Entry): Entry {
  const { data } = entry;
  if (data.length < ownedEntryBytesMin.max || !isKeyWrite(entry)) {
    entry.data = copyOf(data);
    return entry;
  }
  const own: EntryData = allocateOwned(data.length);
  own.set(data);
  own[isReceived] = true;
  entry.data = own;
  return entry;
}

function copyOf(bytes: Uint8Array): Uint8Array {
  // A missing field is a particular empty array, and is encoded differently.
  if (bytes.length === 0 && bytes.buffer.byteLength === 0) return bytes;
  const copy = allocate(bytes.length);
  copy.set(bytes);
  return copy;
}

/** Freed data looks like the empty entry of a new leader, so it must stop the member wherever entries are used. */
export function requireUnfreed(entries: readonly Entry[]): void {
  for (const { data } of entries) assert(!isFreed(data), 'an entry is not used after it was freed');
}

/**
 * Frees the data of entries that came from other members, once they are applied and raft has let go of them. Entries
 * that are never applied are left to the garbage collector.
 */
export class ReceivedEntries {
  /** In the order of the log. */
  readonly #applied: Entry[] = [];

  applied(entries: readonly Entry[]): void {
    for (const entry of entries) if ((entry.data as EntryData)[isReceived]) this.#applied.push(entry);
  }

  /** Up to `index`, the log on disk and the storage have their own copies, and no message waits with these entries. */
  freeThrough(index: number): void {
    let count = 0;
    for (const entry of this.#applied) {
      if (entry.index > index) break;
      free(entry.data as OwnedBytes);
      count++;
    }
    if (count > 0) this.#applied.splice(0, count);
  }
}

import { crc32 } from 'node:zlib';
import { type KeyValue, RangeRequest, type ResponseHeader } from '@quorate/protocol';
import { EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import type { KeyRange } from '../kv/key-range.ts';
import type { KvCalls } from '../kv/kv-calls.ts';
import type { RangeResult } from '../kv/kv-options.ts';
import type { WatchEvent, WatchOptions } from './watch-options.ts';

/** The name of an option that users cannot pass. */
export const seenBefore: unique symbol = Symbol('seenBefore');

/** For caches and mirrors, whose watch continues a read of its range. */
export interface ContinuingOptions extends WatchOptions {
  readonly [seenBefore]?: SeenHistory;
}

const grpcFailedPrecondition = 9;

/** Larger ranges are not searched for later changes, because etcd reads all their values into memory for that. */
const searchedKeysMax = 10_000;

/**
 * What a reader has seen of a range, in a few bytes. A cluster that was started empty or from an older backup often has
 * the same id, and soon the same revision, so the newest key and the number of keys are compared too.
 */
export class SeenHistory {
  #clusterId = 0n;
  #revision = 0;
  /** Keys in the range, if it has been read. */
  #count: number | undefined;
  /** The last change. A deletion has no checksum. */
  #newest: { readonly key: Uint8Array; readonly revision: number; readonly checksum: number | undefined } | undefined;
  /** False until a read of the range has ended, because its newest key may be yet to come. */
  #isComplete = false;

  get isEmpty(): boolean {
    return this.#revision === 0;
  }

  addHeader({ clusterId, revision }: ResponseHeader): void {
    this.#clusterId ||= clusterId;
    this.#revision = Math.max(this.#revision, revision);
  }

  addPage({ header, count, kvs, more }: RangeResult): void {
    this.addHeader(header);
    this.#count = count;
    this.#isComplete = !more;
    for (const kv of kvs)
      if (kv.modRevision > (this.#newest?.revision ?? 0)) this.#setNewest(kv.key, kv.modRevision, kv);
  }

  addEvents(events: readonly WatchEvent[]): void {
    const last = events.at(-1);
    if (last !== undefined) this.#setNewest(last.key, last.revision, last.type === 'put' ? last.kv : undefined);
    if (this.#count === undefined) return;
    for (const event of events) this.#count += event.type === 'delete' ? -1 : Number(event.kv.version === 1);
  }

  /**
   * Checks that the cluster still has what was seen. The reads are linearizable, so a member that lags is not mistaken
   * for one that has lost data.
   *
   * @param created the header with which the server has created the watch
   * @param reported the revision up to which every change was seen; `undefined` if the watch leaves some out
   * @throws {EtcdError} `history-changed`, or the error of a read
   */
  async verify(kv: KvCalls, range: KeyRange, created: ResponseHeader, reported: number | undefined): Promise<void> {
    // A proxy may leave the id out.
    if (created.clusterId !== 0n && this.#clusterId !== 0n && created.clusterId !== this.#clusterId) {
      throw historyChanged(`its id is ${created.clusterId.toString(16)} instead of ${this.#clusterId.toString(16)}`);
    }
    const [newest, count, seen] = [this.#newest, this.#count, this.#revision];
    const revision =
      newest === undefined && count === undefined ? 0 : Math.min(reported ?? newest?.revision ?? 0, seen);
    const read = async (request: Partial<RangeRequest>) => {
      const wentBack = () => historyChanged(`its revision has gone back from ${seen}`);
      const response = await kv
        .range(RangeRequest.create({ ...request, revision }), { requireLeader: true })
        .catch((error: unknown) => {
          throw isEtcdError(error) && error.code === 'future-revision' ? wentBack() : error;
        });
      if ((response.header?.revision ?? seen) < seen) throw wentBack();
      return response;
    };
    const [found] = (await read({ key: newest?.key ?? range.key, countOnly: newest === undefined })).kvs;
    const isSame = found === undefined ? newest?.checksum === undefined : this.#isNewest(found);
    const otherKeys = () => historyChanged(`it has other keys at revision ${revision}`);
    if (!isSame) throw otherKeys();
    if (count === undefined) return;
    if ((await read({ ...range, countOnly: true })).count !== count) throw otherKeys();
    // If only writes to other keys were lost, their revisions may have been used again for changes in the range.
    if (!this.#isComplete || newest === undefined || newest.revision >= revision || count > searchedKeysMax) return;
    const later = await read({ ...range, minModRevision: newest.revision + 1, keysOnly: true, limit: 1 });
    if (later.kvs.length > 0) throw otherKeys();
  }

  #setNewest(key: Uint8Array, revision: number, kv: KeyValue | undefined): void {
    // The key is a view into a whole response, which a copy does not keep in memory.
    this.#newest = { key: new Uint8Array(key), revision, checksum: kv && crc32(kv.value) };
  }

  #isNewest({ modRevision, value }: KeyValue): boolean {
    return modRevision === this.#newest?.revision && crc32(value) === this.#newest.checksum;
  }
}

/** Whether a watch has failed because it cannot continue. Its reader has to start again from the current state. */
export function isHistoryGone(error: unknown): boolean {
  return isEtcdError(error) && (error.code === 'compacted' || error.code === 'history-changed');
}

function historyChanged(sign: string): EtcdError {
  return new EtcdError('history-changed', {
    message: `the cluster was started empty, restored or replaced: ${sign}. Read the keys again, and watch from there`,
    grpcCode: grpcFailedPrecondition,
    mayHaveExecuted: false,
  });
}

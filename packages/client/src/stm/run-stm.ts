import { pause, type RandomSource, type Runtime } from '@quorate/client-core';
import { unlessAborted } from '@quorate/ports';
import { withinTimeLimit } from '../connection/time-limit.ts';
import { EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import { choose } from '../errors/local-errors.ts';
import type { Kv } from '../kv/kv.ts';
import { op } from '../kv/op.ts';
import type { StmOptions, StmResult, StmWork } from './stm.ts';
import { type Prefetched, readsOneRevision, StmAttempt } from './stm-attempt.ts';

const attemptsMaxDefault = 1_000;

/**
 * Number of attempts made without a pause. Later ones first wait for a random time, to let other transactions through.
 */
const eagerAttempts = 3;

/** A commit takes about a millisecond, so longer pauses would leave the keys idle. */
const pauseMsMax = 32;

/** Runs a software transaction: repeats `work` until it commits without a conflict. */
export function runStm<T>(runtime: Runtime, kv: Kv, work: StmWork<T>, options: StmOptions): Promise<StmResult<T>> {
  return withinTimeLimit(runtime.clock, 'the transaction', options, (limited) => repeat(runtime, kv, work, limited));
}

async function repeat<T>(
  { clock, random }: Runtime,
  kv: Kv,
  work: StmWork<T>,
  options: StmOptions,
): Promise<StmResult<T>> {
  const { isolation = 'serializable-snapshot', attemptsMax = attemptsMaxDefault, ...callOptions } = options;
  const isSnapshot = choose('isolation', readsOneRevision, isolation);
  let prefetched: Prefetched | undefined;
  for (let attempts = 1; attempts <= attemptsMax; attempts++) {
    if (attempts > eagerAttempts) {
      await pause(pauseMs(attempts - eagerAttempts, random), callOptions.signal, clock);
      callOptions.signal?.throwIfAborted();
    }
    const attempt = new StmAttempt(kv, isolation, callOptions, prefetched);
    prefetched = undefined;
    try {
      const value = await unlessAborted(Promise.resolve(work(attempt)), callOptions.signal);
      const reads = attempt.reads();
      if (reads.header !== undefined && !attempt.writes && isSnapshot) {
        return { value, revision: reads.header.revision, header: reads.header };
      }
      const result = await kv
        .txn()
        .if(...attempt.conditions())
        .do(...attempt.steps())
        .else(...reads.keys.map((key) => op.range(key)))
        .commit(callOptions);
      if (result.succeeded) return { value, revision: result.revision, header: result.header };
      prefetched = { header: result.header, keys: reads.keys, kvs: result.responses.map(({ kvs }) => kvs[0]) };
    } catch (error) {
      // The revision being read was compacted in the meantime.
      if (!isEtcdError(error) || error.code !== 'compacted') throw error;
    }
  }
  const message = `the transaction conflicted with other writes in all ${attemptsMax} attempts`;
  throw new EtcdError('conflict', { message, grpcCode: 10, mayHaveExecuted: false });
}

function pauseMs(conflicts: number, random: RandomSource): number {
  return random.below(Math.min(2 ** conflicts, pauseMsMax) * 1_000) / 1_000;
}

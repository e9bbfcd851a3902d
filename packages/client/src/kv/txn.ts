import { type Compare, TxnRequest } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import { refuseUnknown } from '../known-options.ts';
import type { KvCalls } from './kv-calls.ts';
import type { KvResult } from './kv-options.ts';
import { txnPrintout } from './results.ts';
import { type Op, type ResultsOf, toRequestOp } from './txn-step.ts';

/** The outcome of a transaction: the results of the steps that ran, in order. */
export type TxnResult<Then extends readonly Op[] = readonly Op[], Else extends readonly Op[] = readonly Op[]> =
  | (KvResult & { readonly succeeded: true; readonly responses: ResultsOf<Then> })
  | (KvResult & { readonly succeeded: false; readonly responses: ResultsOf<Else> });

/**
 * A transaction. If all conditions hold, the steps of `do` run, otherwise those of `else`, all at one revision.
 * Builders are immutable: each method returns a new one.
 *
 * @example
 * ```ts
 * import { compare, EtcdClient, op } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const { succeeded } = await client.kv
 *   .txn()
 *   .if(compare.missing('config/owner'))
 *   .do(op.put('config/owner', 'me'))
 *   .else(op.get('config/owner'))
 *   .commit();
 * console.log(succeeded);
 * ```
 */
export interface Txn<Then extends readonly Op[] = readonly [], Else extends readonly Op[] = readonly []> {
  /** Adds conditions. */
  if(...conditions: Compare[]): Txn<Then, Else>;
  /** Adds steps that run if all conditions hold. */
  do<const Ops extends readonly Op[]>(...steps: Ops): Txn<readonly [...Then, ...Ops], Else>;
  /** Adds steps that run if any condition does not hold. */
  else<const Ops extends readonly Op[]>(...steps: Ops): Txn<Then, readonly [...Else, ...Ops]>;
  /** The steps that run if all conditions hold, and those that run otherwise. */
  readonly steps: { readonly whenTrue: Then; readonly whenFalse: Else };
  /** The transaction as a protocol message. */
  request(): TxnRequest;
  /** Runs the transaction. A read-only transaction is retried like a read. */
  commit(options?: CallOptions): Promise<TxnResult<Then, Else>>;
}

/** An empty transaction. */
export function createTxn(calls: KvCalls): Txn {
  return build(calls, [], [], []);
}

function build<Then extends readonly Op[], Else extends readonly Op[]>(
  calls: KvCalls,
  conditions: readonly Compare[],
  whenTrue: Then,
  whenFalse: Else,
): Txn<Then, Else> {
  const request = () =>
    TxnRequest.create({
      compare: [...conditions],
      success: whenTrue.map(toRequestOp),
      failure: whenFalse.map(toRequestOp),
    });
  return {
    steps: { whenTrue, whenFalse },
    if: (...more) => build(calls, [...conditions, ...more], whenTrue, whenFalse),
    do: (...more) => build(calls, conditions, [...whenTrue, ...more], whenFalse),
    else: (...more) => build(calls, conditions, whenTrue, [...whenFalse, ...more]),
    request,
    commit: async (options = {}) => {
      refuseUnknown('commit', options, 'call');
      const response = txnPrintout({ whenTrue, whenFalse }, await calls.txn(request(), options));
      // Each result was checked against the kind of its step, and that determines its type.
      return response as TxnResult<Then, Else>;
    },
  };
}

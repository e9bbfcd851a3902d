import type { Guard, KeyValueOperation, KeyValueResponse, Step, Version } from '@quorate/linearizability';
import {
  Compare,
  CompareResult,
  CompareTarget,
  DeleteRangeRequest,
  type KeyValue,
  PutRequest,
  RangeRequest,
  type RequestOp,
  TxnRequest,
} from '@quorate/protocol';
import type { MethodName, RequestOf, ResponseOf } from '../model/api.ts';

export const utf8 = (text: string): Uint8Array => Buffer.from(text);

/** A response that includes the previous state of every key. */
export interface FullResponse extends KeyValueResponse {
  readonly before: readonly (Version | undefined)[];
}

/** A response and its revision. */
export interface KeyResponse {
  readonly revision: number;
  readonly response: FullResponse;
}

/** Whether an operation never changes anything. */
export function isReadOnly({ success, failure }: KeyValueOperation): boolean {
  return [...success, ...failure].every(({ kind }) => kind === 'get');
}

/** Makes a call of the API. */
export type Call = <Name extends MethodName>(name: Name, fields: Partial<RequestOf<Name>>) => Promise<ResponseOf<Name>>;

/** Runs an operation: a single step as a plain request, anything else as a txn. */
export async function carryOut(call: Call, operation: KeyValueOperation, serializable: boolean): Promise<KeyResponse> {
  const { guards, success } = operation;
  const only = guards.length === 0 && success.length === 1 ? success[0] : undefined;
  const response = await (only === undefined
    ? call('Txn', txnOf(operation, serializable))
    : only.kind === 'put'
      ? call('Put', putOf(only.key, only.value))
      : only.kind === 'get'
        ? call('Range', rangeOf(only.key, serializable))
        : call('DeleteRange', deleteOf(only.key)));
  const isTxn = 'responses' in response;
  const results = isTxn ? response.responses.map((each) => each.response?.value) : [response];
  const succeeded = !isTxn || response.succeeded;
  return { revision: response.header?.revision ?? 0, response: { succeeded, before: results.map(beforeOf) } };
}

const rangeOf = (key: string, serializable: boolean) => RangeRequest.create({ key: utf8(key), serializable });
const putOf = (key: string, value: string) => PutRequest.create({ key: utf8(key), value: utf8(value), prevKv: true });
const deleteOf = (key: string) => DeleteRangeRequest.create({ key: utf8(key), prevKv: true });

function txnOf({ guards, success, failure }: KeyValueOperation, serializable: boolean): TxnRequest {
  return TxnRequest.create({
    compare: guards.map(compareOf),
    success: success.map((step) => stepOf(step, serializable)),
    failure: failure.map((step) => stepOf(step, serializable)),
  });
}

const relations = {
  '=': CompareResult.Equal,
  '!=': CompareResult.NotEqual,
  '<': CompareResult.Less,
  '>': CompareResult.Greater,
} as const;

function compareOf(guard: Guard): Compare {
  const common = { result: relations[guard.relation ?? '='], key: utf8(guard.key) };
  return 'version' in guard
    ? Compare.create({
        ...common,
        target: CompareTarget.Version,
        targetUnion: { case: 'version', value: guard.version },
      })
    : Compare.create({
        ...common,
        target: CompareTarget.Value,
        targetUnion: { case: 'value', value: utf8(guard.value) },
      });
}

function stepOf(step: Step, serializable: boolean): RequestOp {
  if (step.kind === 'get') return { request: { case: 'requestRange', value: rangeOf(step.key, serializable) } };
  if (step.kind === 'put') return { request: { case: 'requestPut', value: putOf(step.key, step.value) } };
  return { request: { case: 'requestDeleteRange', value: deleteOf(step.key) } };
}

function beforeOf(
  result: { kvs?: KeyValue[]; prevKv?: KeyValue | undefined; prevKvs?: KeyValue[]; header?: unknown } | undefined,
): Version | undefined {
  const kv = result?.prevKv ?? (result?.kvs ?? result?.prevKvs)?.[0];
  return kv && { value: Buffer.from(kv.value).toString(), version: kv.version };
}

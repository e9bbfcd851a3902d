import { type RangeRequest, RequestOp, type TxnRequest } from '@quorate/protocol';

/**
 * Reads until a response is not older than a revision already seen. A lagging member may answer a serializable read, so
 * the last of the reads should be linearizable.
 *
 * @param fail makes the error for a cluster that has gone back to an older revision
 */
export async function readInOrder<Answer>(
  seen: number,
  reads: Iterable<() => Promise<Answer>>,
  revisionOf: (response: Answer) => number,
  fail: (message: string) => Error,
): Promise<Answer> {
  let revision = 0;
  for (const read of reads) {
    const response = await read();
    revision = revisionOf(response);
    if (revision >= seen) return response;
  }
  throw fail(
    `the cluster responded from revision ${revision}, older than revision ${seen} seen before: it may have been restored from a backup`,
  );
}

/** The same range, read from a quorum's latest state. */
export function linearizableRange(request: RangeRequest): RangeRequest {
  return { ...request, serializable: false };
}

/** The same transaction, with linearizable reads. */
export function linearizableTxn({ compare, success, failure }: TxnRequest): TxnRequest {
  return { compare, success: success.map(linearizableStep), failure: failure.map(linearizableStep) };
}

function linearizableStep(step: RequestOp): RequestOp {
  const { request } = step;
  if (request?.case === 'requestRange') {
    return RequestOp.create({ request: { case: request.case, value: linearizableRange(request.value) } });
  }
  if (request?.case === 'requestTxn') {
    return RequestOp.create({ request: { case: request.case, value: linearizableTxn(request.value) } });
  }
  return step;
}

import type { MethodDescriptor } from '@quorate/protocol';
import type { Answer } from '../servers/response.ts';
import { type Difference, named, sameMessage } from './difference.ts';
import { isRefusalAlike, settleExceptions, settleOldResponse } from './exceptions.ts';

/**
 * gRPC codes that mean the server is broken, not that the request is wrong. They always count as a difference, even if
 * both servers return them.
 */
const brokenCodes = new Set([-1, 4, 13, 14]);

/** The etcd release to compare with: 3.7, or 3.5 if 3.7 is not available. */
export type ComparedRelease = '3.7' | '3.5';

/**
 * Compares two answers to a request. Returns `undefined` if they differ only in ways that the table of exceptions
 * allows.
 */
export function compareResponses(
  method: MethodDescriptor,
  request: object,
  etcd: Answer,
  quorate: Answer,
  release: ComparedRelease,
): Difference | undefined {
  if (sameResponse(method, request, etcd, quorate, release)) return undefined;
  return {
    request: named(method.request, request),
    etcd: readable(method, etcd),
    quorate: readable(method, quorate),
  };
}

function sameResponse(
  method: MethodDescriptor,
  request: object,
  etcd: Answer,
  quorate: Answer,
  release: ComparedRelease,
): boolean {
  if (etcd.kind === 'error' && quorate.kind === 'error') {
    if (release === '3.5' && isRefusalAlike(method, etcd, quorate)) return true;
    return etcd.code === quorate.code && etcd.text === quorate.text && !brokenCodes.has(etcd.code);
  }
  if (etcd.kind === 'error' || quorate.kind === 'error') return false;
  for (const { message } of [etcd, quorate]) {
    settleExceptions(method, message);
    if (release === '3.5') settleOldResponse(method, request, message);
  }
  return sameMessage(method.response, etcd.message, quorate.message);
}

function readable(method: MethodDescriptor, response: Answer): unknown {
  return response.kind === 'message'
    ? named(method.response, response.message)
    : { error: response.code, text: response.text };
}

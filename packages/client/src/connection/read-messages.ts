import { renewalsMaxAfter, wantsToken } from '@quorate/client-core';
import type { MethodDescriptor } from '@quorate/protocol';
import { type EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import { abortedError } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import type { CallOptions } from './call-options.ts';
import type { Transport } from './transport.ts';

/**
 * Sends a request and yields the messages that the server streams back. Each message is requested only after the
 * previous one was consumed, so that a slow reader slows the server down. There is no time limit by default.
 * A call that is rejected before its first message is repeated on a voter, or with a new token.
 */
export async function* readMessages<Request, Response>(
  transport: Transport,
  method: MethodDescriptor<Request, Response>,
  request: Request,
  options: CallOptions,
): AsyncGenerator<Response, void, undefined> {
  refuseUnknown(method.name, options, 'call');
  const { clock } = transport.runtime;
  const startMs = clock.monotonicMs();
  for (let { timeoutMs } = options, renewals = 0; ;) {
    let hasBegun = false;
    try {
      for await (const response of readStream(transport, method, request, { ...options, timeoutMs })) {
        hasBegun = true;
        yield response;
      }
      return;
    } catch (error) {
      if (hasBegun || !isEtcdError(error)) throw error;
      const isForVoter =
        error.code === 'not-supported-for-learner' && !transport.endpoints.areLearners(options.endpoint);
      const isForNewToken =
        wantsToken(error.code) && transport.canRenewToken && renewals++ < renewalsMaxAfter(error.code);
      if (!isForVoter && !isForNewToken) throw error;
      timeoutMs = options.timeoutMs && Math.max(1, options.timeoutMs - (clock.monotonicMs() - startMs));
    }
  }
}

async function* readStream<Request, Response>(
  transport: Transport,
  method: MethodDescriptor<Request, Response>,
  request: Request,
  options: CallOptions,
): AsyncGenerator<Response, void, undefined> {
  const { signal, timeoutMs, connectTimeoutMs, endpoint, requireLeader = false } = options;
  const arrived: Response[] = [];
  let isOver = false;
  let failure: EtcdError | undefined;
  let wake = () => {};
  const stream = await transport.stream(
    method,
    { signal, timeoutMs, connectTimeoutMs, endpoint, requireLeader },
    {
      message: (response) => {
        arrived.push(response);
        wake();
      },
      end: (error) => {
        isOver = true;
        failure = error;
        wake();
      },
    },
  );
  try {
    stream.write(request);
    stream.finish();
    for (;;) {
      const response = arrived.shift();
      if (response !== undefined) {
        yield response;
      } else if (isOver) {
        if (signal?.aborted) throw abortedError(method.path, signal, false);
        if (failure !== undefined) throw failure;
        return;
      } else {
        stream.read();
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    }
  } finally {
    stream.cancel();
  }
}

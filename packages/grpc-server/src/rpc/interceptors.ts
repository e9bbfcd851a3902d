import type { EncodedMessage } from '../message/framing.ts';
import type { Call, UnaryCall } from './call.ts';
import type { Answer, AnyMethod, UnaryMethod } from './method.ts';

/** Runs around the handler of a unary call. `next` runs the next interceptor, or the handler after the last one. */
export type UnaryInterceptor = (request: unknown, call: Call, next: () => Answer) => Answer;

/** A method whose calls go through the interceptors. */
export function withInterceptors(method: AnyMethod, interceptors: readonly UnaryInterceptor[]): AnyMethod {
  if (method.kind !== 'unary' || interceptors.length === 0) return method;
  return {
    ...method,
    handle(request, raw, call) {
      const runFrom = (index: number): Answer => {
        const interceptor = interceptors[index];
        if (interceptor === undefined) return answerOf(method, request, raw, call);
        return interceptor(request, call, () => runFrom(index + 1));
      };
      return runFrom(0);
    },
  };
}

/** Runs a handler, and returns its answer even if it gives it to the call. */
function answerOf(method: UnaryMethod<unknown>, request: unknown, raw: Uint8Array, call: UnaryCall): Answer {
  const { promise, resolve: respond, reject: fail } = Promise.withResolvers<EncodedMessage>();
  // Interceptors see whole messages, so nothing is streamed.
  const responder = { respond, fail, stream: undefined };
  const answered = new Proxy(call, {
    get(target, name) {
      const value = Reflect.get(name in responder ? responder : target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  return method.handle(request, raw, answered) ?? promise;
}

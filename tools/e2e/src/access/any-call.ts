import { type Client, Metadata } from '@grpc/grpc-js';
import { type MethodDescriptor, statusCodeNames } from '@quorate/protocol';
import { rowOf } from '@quorate/protocol/conventions';

/** The name of a status, its text, and the first response. A watch that is cancelled has the status in its reason. */
export interface Outcome {
  readonly code: string;
  readonly text: string;
  readonly response?: Record<string, unknown> | undefined;
}

/** A call of any kind with one request. */
export class AnyCall implements Disposable {
  readonly responses: Record<string, unknown>[] = [];
  readonly ended: Promise<Outcome>;
  /** Like `ended`, but a stream that does not end by itself is OK with its first response. */
  readonly answered: Promise<Outcome>;
  readonly #cancel: () => void;

  constructor(channel: Client, method: MethodDescriptor, request: object, headers: Record<string, string> = {}) {
    const [ended, answered] = [Promise.withResolvers<Outcome>(), Promise.withResolvers<Outcome>()];
    const stream = channel.makeBidiStreamRequest(
      method.path,
      (message: object) => Buffer.from(method.request.encode(method.request.create(message))),
      (bytes: Buffer) => method.response.decode(bytes) as Record<string, unknown>,
      Metadata.fromHttp2Headers(headers),
    );
    const end = (code: string, text: string) => {
      for (const { resolve } of [ended, answered]) resolve({ code, text, response: this.responses[0] });
    };
    stream.on('data', (response) => {
      this.responses.push(response);
      const [, code, text = ''] = /code = (\w+) desc = (.*)/.exec(response.cancelReason ?? '') ?? [];
      if (code) end(code, text);
      else if (method.serverStreaming && !rowOf(method).isShort) answered.resolve({ code: 'OK', text: '', response });
    });
    stream.on('error', ({ code, details }: Error & { code: number; details: string }) =>
      end(statusCodeNames[code] ?? '', details),
    );
    stream.on('end', () => end('OK', ''));
    stream.write(request);
    if (!method.clientStreaming) stream.end();
    this.ended = ended.promise;
    this.answered = answered.promise;
    this.#cancel = () => stream.cancel();
  }

  [Symbol.dispose](): void {
    this.#cancel();
  }
}

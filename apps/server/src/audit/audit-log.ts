import { type Call, StatusCode, statusCodeNames, toEtcdError } from '@quorate/grpc-server';
import { type Logger, RepeatedWarning } from '@quorate/ports';
import { GapRecorder } from '../logging/gap-recorder.ts';
import type { LogOutput } from '../logging/line-writer.ts';

/** Longest recorded address of a client that another member reports, in characters. */
const addressLengthMax = 128;

/** A file or a pipe with one JSON line per request. A response leaves after its line, unless the output is stuck. */
export class AuditLog {
  readonly #output: GapRecorder;
  readonly #nowMs: () => number;

  constructor(output: LogOutput, logger: Logger, nowMs: () => number = Date.now) {
    const losing = new RepeatedWarning((_, last) => logger.warn('the audit log is losing lines', last));
    this.#output = new GapRecorder(output, {
      lineFor: (gap) => `${JSON.stringify({ ts: new Date(nowMs()).toISOString(), gap })}\n`,
      warn: (error) => losing.add({ error }),
    });
    this.#nowMs = nowMs;
  }

  /** The number of requests that are missing, for example because the disk was full. */
  get lostLines(): number {
    return this.#output.lostLines;
  }

  get isLosing(): boolean {
    return this.#output.isLosing;
  }

  /**
   * `about` has the keys, leases, users or roles that the request concerned. Never values, passwords or tokens. Returns
   * a promise if the response has to wait.
   */
  write(call: Call, user: string, error: unknown, about: object): Promise<void> | undefined {
    const { service, method } = call.method;
    const line = {
      ts: new Date(this.#nowMs()).toISOString(),
      user,
      from: call.peer.address,
      // Set by a member that has forwarded the request. Other clients may claim anything.
      forwardedFor: call.header('quorate-client')?.slice(0, addressLengthMax),
      request: `${service.slice(service.lastIndexOf('.') + 1)}.${method}`,
      outcome: error === undefined ? 'OK' : statusCodeNames[codeOf(error)],
      ...about,
    };
    this.#output.write(`${JSON.stringify(line)}\n`);
    return this.#output.written();
  }

  close(): void {
    this.#output.close();
  }
}

/** Locks and elections send every error as Unknown. Its cause says more. */
function codeOf(error: unknown): StatusCode {
  const { code, cause } = toEtcdError(error);
  return code === StatusCode.Unknown && cause instanceof Error ? toEtcdError(cause).code : code;
}

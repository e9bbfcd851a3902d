import { type Logger, RepeatedWarning } from '@quorate/ports';
import { GapRecorder } from '../logging/gap-recorder.ts';
import type { LogOutput } from '../logging/line-writer.ts';

/** When this many bytes of lines have gathered, they are written without waiting for the end of the turn. */
const gatheredBytesMax = 64 * 1024;

/** One request in the audit log. */
export interface AuditEntry {
  /** Empty for unauthenticated callers. */
  readonly user: string;
  /** `host:port` of the client. */
  readonly from: string;
  /** The client behind the member at `from`, if that has forwarded the request. Other clients may claim anything. */
  readonly forwardedFor: string | undefined;
  /** `KV.Put`, `Auth.UserAdd`, … */
  readonly request: string;
  /** `OK`, or the name of the gRPC status. */
  readonly outcome: string;
  /** The keys, leases, users or roles that the request concerned. Never values, passwords or tokens. */
  readonly about: Readonly<Record<string, unknown>>;
}

/** A file with one JSON line per request. Lines from the same turn of the event loop are written together. */
export class AuditLog {
  readonly #output: GapRecorder;
  readonly #nowMs: () => number;
  #lines = '';
  #isScheduled = false;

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

  write({ user, from, forwardedFor, request, outcome, about }: AuditEntry): void {
    const ts = new Date(this.#nowMs()).toISOString();
    this.#lines += `${JSON.stringify({ ts, user, from, forwardedFor, request, outcome, ...about })}\n`;
    if (this.#lines.length > gatheredBytesMax) {
      this.#flush();
    } else if (!this.#isScheduled) {
      this.#isScheduled = true;
      setImmediate(() => this.#flush());
    }
  }

  close(): void {
    this.#flush();
    this.#output.close();
  }

  #flush(): void {
    this.#isScheduled = false;
    if (this.#lines === '') return;
    const lines = this.#lines;
    this.#lines = '';
    this.#output.write(lines);
  }
}

import { type AnyMethod, type Call, StatusCode, toEtcdError } from '@quorate/grpc-server';
import { BackgroundCall } from '@quorate/grpc-server/etcd';
import { methods as descriptors } from '@quorate/protocol';
import { type MethodRow, methodRows } from '@quorate/protocol/conventions';
import type { AuditLog } from '../audit/audit-log.ts';
import { type Done, subjectOf } from '../audit/request-subject.ts';
import type { CallIdentity } from '../auth/call-identity.ts';
import type { TracedCall } from '../tracing/traced-call.ts';

/** Takes the outcome of an operation. Returns a promise if a stream must not send it yet. */
export type Recording = (error: unknown, result?: unknown) => Promise<void> | undefined;

type Gate = (call: Call, raw?: Uint8Array) => unknown;

export interface RecordOptions {
  readonly identity: CallIdentity;
  readonly auditLog: AuditLog | undefined;
  readonly trace: ((call: Call) => TracedCall | undefined) | undefined;
}

/** Gives every call a record, also one that is refused before it reaches the pipeline. */
export class CallRecords {
  readonly #options: RecordOptions;
  readonly #records = new WeakMap<Call, CallRecord>();

  constructor(options: RecordOptions) {
    this.#options = options;
  }

  of(call: Call): CallRecord | undefined {
    return this.#records.get(call instanceof BackgroundCall ? call.origin : call);
  }

  gate(gate: Gate): Gate {
    return (call, raw) => {
      const refused = (error: unknown) => this.#open(call, decoded(call, raw)).end(error);
      return settle(() => gate(call, raw), refused);
    };
  }

  method(method: AnyMethod): AnyMethod {
    if (method.kind === 'unary') {
      return {
        ...method,
        handle: (request, raw, call) => {
          const { end } = this.#open(call, request);
          return settle(() => method.handle(request, raw, call), end, end);
        },
      };
    }
    return {
      ...method,
      open: (call) => {
        const record = this.#open(call, undefined);
        call.onEnd(record.end);
        const receiver = method.open(call);
        return {
          message: (request, raw) => {
            record.received(request);
            return receiver.message(request, raw);
          },
          halfClose: () => receiver.halfClose(),
        };
      },
    };
  }

  #open(call: Call, request: unknown): CallRecord {
    const record = new CallRecord(call, request, this.#options);
    this.#records.set(call, record);
    return record;
  }
}

/**
 * The spans and the audit line of one call. A stream that does not end by itself has a line for each watch and each
 * renewal instead, or one when it is accepted, and another if it fails later.
 */
export class CallRecord {
  /** Of a stream, the latest one. */
  request: unknown;
  readonly trace: TracedCall | undefined;
  readonly #call: Call;
  readonly #options: RecordOptions;
  readonly #row: MethodRow;
  readonly #isLasting: boolean;
  /** The steps that were to change something. */
  readonly #steps: Done[] = [];
  /** The error in its latest line, or true if that had none. */
  #told: unknown;
  #hasEnded = false;

  constructor(call: Call, request: unknown, options: RecordOptions) {
    this.#call = call;
    this.request = request;
    this.#options = options;
    this.#row = methodRows.get(call.method.path) as MethodRow;
    this.#isLasting = call.method.kind !== 'unary' && !this.#row.isShort;
    this.trace = options.trace?.(call);
  }

  received(request: unknown): void {
    this.request = request;
    if (this.#row.isShort) this.trace?.operation(this.#row, request);
  }

  /** `row` is the variant of `method` for the request. */
  begin(method: MethodRow, row: MethodRow, request: unknown): Recording {
    const endSpan = this.#row.isShort ? undefined : this.trace?.operation(row, request);
    return (error, result) => {
      endSpan?.(error);
      const done = { row, request, result };
      if (method !== this.#row) {
        if (row.entry) this.#steps.push(done);
        if (this.#isLasting && !this.#told && error === undefined) return this.tell(undefined);
      } else if (this.#isLasting) return this.tell(error, done);
      // A write is answered from within the pipeline, and counts even if its client has given up.
      else if (!this.#row.isShort) this.#end(error, done);
      return undefined;
    };
  }

  /** Only the first end counts. */
  readonly end = (error?: unknown): void => this.#end(error);

  #end(error: unknown, done?: Done): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    const { code, message } = error === undefined ? { code: StatusCode.OK, message: '' } : toEtcdError(error);
    const isNews = code > StatusCode.Canceled && message !== (this.#told as Error | undefined)?.message;
    const written = !this.#told || isNews ? this.tell(error, done) : undefined;
    if (written !== undefined) this.#call.holdResponse?.(written);
    this.trace?.end(code, message);
  }

  /** Writes a line. Its user is the one that was identified, even if the request has since ended its token. */
  tell(error: unknown, done: Done = { row: this.#row, request: this.request }): Promise<void> | undefined {
    const { auditLog, identity } = this.#options;
    this.#told = error ?? true;
    if (auditLog === undefined) return undefined;
    const about = subjectOf(done, this.#steps);
    const user = this.#call.user ?? identity.nameOf(this.#call);
    if (typeof user === 'string') return auditLog.write(this.#call, user, error, about);
    return user.then((name) => auditLog.write(this.#call, name, error, about));
  }
}

/** Runs `work`, and tells how it ends before its caller learns that. If it returns nothing, it has not ended yet. */
function settle<Result>(work: () => Result, failed: (error: unknown) => void, succeeded = () => {}): Result {
  try {
    const result = work();
    if (result instanceof Promise) result.then(() => succeeded(), failed);
    else if (result !== undefined) succeeded();
    return result;
  } catch (error) {
    failed(error);
    throw error;
  }
}

function decoded({ method }: Call, raw: Uint8Array | undefined): unknown {
  try {
    return raw && descriptors.get(method.path)?.request.decode(raw);
  } catch {
    return undefined;
  }
}

import type { Call, StreamCall } from '@quorate/grpc-server';
import { AuthError, type Caller, type Member, MemberError, nobody, type WriteListener } from '@quorate/member';
import { noteWork } from '@quorate/node-ports/process';
import type { MethodDescriptor } from '@quorate/protocol';
import { type MethodRow, rowFor, rowOf } from '@quorate/protocol/conventions';
import type { Account } from '@quorate/scheduler';
import { authorize, isAdministrator } from '../auth/authorize.ts';
import type { CallIdentity } from '../auth/call-identity.ts';
import type { CallRecords, Recording } from './call-records.ts';

/** How often a read is made while users and roles keep changing. The client may then try again. */
const readsMax = 3;

/** Returned by a handler that passes its operation to the write path, which saves a promise. */
export const pending: unique symbol = Symbol('pending');

/** Does the work for a caller that has the right to it. A result that holds resources has a method `close`. */
export type Handler<Request, Result> = (operation: Operation<Request>) => Result | Promise<Result> | typeof pending;

/** A handler, and who learns its outcome. */
export interface Work<Request, Result> {
  handle(operation: Operation<Request>): ReturnType<Handler<Request, Result>>;
  applied(result: Result): void;
  failed(error: unknown): void;
}

/** The way of every operation that a client asks of a member: a call, or a watch, renewal or step within one. */
export class Pipeline {
  readonly member: Member;
  readonly identity: CallIdentity;
  /** Undefined without an audit log and tracing. */
  readonly records: CallRecords | undefined;

  constructor(member: Member, identity: CallIdentity, records?: CallRecords) {
    this.member = member;
    this.identity = identity;
    this.records = records;
  }

  /**
   * Catches up with the leader if the row says so, identifies the caller, authorizes, handles, checks a read again if
   * the rules have changed meanwhile, records the outcome, and only then tells `work`.
   */
  enter<Request>(
    method: MethodRow<Request>,
    request: Request,
    call: Call,
    work: Work<Request, unknown>,
    mayWait = true,
  ): void {
    const row = rowFor(method, request);
    noteWork(call.method.method);
    const recording = this.records?.of(call)?.begin(method, row, request);
    new Operation(this, row, request, call, work, recording).start(mayWait);
  }

  /**
   * `enter` as a function that returns a promise. `check` throws if this member sees that a request is hopeless, which
   * an authorized caller then learns even without a quorum.
   */
  operation<Request, Result>(
    method: MethodDescriptor<Request, unknown>,
    handle: Handler<Request, Result>,
    check?: (request: Request) => void,
  ): (request: Request, call: Call) => Promise<Result> {
    const row = rowOf(method);
    return (request, call) =>
      new Promise((applied, failed) => {
        try {
          check?.(request);
        } catch (refusal) {
          return this.enter(row, request, call, { handle: () => Promise.reject(refusal), applied, failed }, false);
        }
        this.enter(row, request, call, { handle, applied, failed });
      });
  }
}

/** One request on its way through `Pipeline.enter`. Its methods are in the order of the steps. */
export class Operation<Request> implements WriteListener<unknown> {
  readonly row: MethodRow<Request>;
  readonly request: Request;
  readonly call: Call;
  readonly account: Account | undefined;
  caller: Caller = nobody;
  readonly #pipeline: Pipeline;
  readonly #work: Work<Request, unknown>;
  readonly #recording: Recording | undefined;
  #mayCatchUp = false;
  /** The rules under which it was authorized; see `#rulesNow`. */
  #rules = 0;
  #runs = 0;

  constructor(
    pipeline: Pipeline,
    row: MethodRow<Request>,
    request: Request,
    call: Call,
    work: Work<Request, unknown>,
    recording: Recording | undefined,
  ) {
    this.#pipeline = pipeline;
    this.row = row;
    this.request = request;
    this.call = call;
    this.account = call.peer.account;
    this.#work = work;
    this.#recording = recording;
  }

  start(mayWait: boolean): void {
    const { catchesUp } = this.row;
    const isForAuth = catchesUp !== 'never' && catchesUp !== 'if-refused';
    this.#mayCatchUp = mayWait;
    if (mayWait && (catchesUp === 'always' || (isForAuth && this.#rulesNow() !== 0))) this.#catchUp();
    else this.#identify();
  }

  #catchUp(): void {
    const { member } = this.#pipeline;
    this.#mayCatchUp = false;
    if (this.row.catchesUp === 'patiently') {
      this.#catchUpPatiently().catch((error) => this.failed(error));
      return;
    }
    (this.row.catchesUp === 'if-led' ? catchUpIfLed(member) : member.linearizableBarrier()).then(
      () => (this.call.cancelled ? this.failed(this.call.signal.reason) : this.#identify()),
      (error) => this.failed(error),
    );
  }

  /** A token that was valid on arrival may expire meanwhile. It still counts, unless users or roles have changed. */
  async #catchUpPatiently(): Promise<void> {
    const { member, identity } = this.#pipeline;
    const rules = this.#rulesNow();
    const arrived = identity.orUndefined(this.call);
    for (let isCaughtUp = false; !isCaughtUp;) {
      isCaughtUp = await member.linearizableBarrier().then(() => true, falseIfTimedOut);
      if (this.call.cancelled) throw this.call.signal.reason;
      if ((this.call as Partial<StreamCall>).ended) return;
    }
    const caller = await arrived;
    if (caller !== undefined && rules === this.#rulesNow()) this.#run(caller);
    else this.#identify();
  }

  #identify(): void {
    try {
      const caller = this.row.who === 'anyone' ? nobody : this.#pipeline.identity.of(this.call);
      if (!(caller instanceof Promise)) this.#run(caller);
      else caller.then((known) => this.#run(known)).catch((error) => this.failed(error));
    } catch (error) {
      this.failed(error);
    }
  }

  #run(caller: Caller): void {
    try {
      authorize(this.#pipeline.member, this.row, this.request, caller);
    } catch (error) {
      // A write needs the leader anyway, and this member may not know of a recent grant yet.
      const needsLeader = this.row.entry || this.row.catchesUp === 'if-refused';
      if (!(error instanceof AuthError && this.#mayCatchUp && needsLeader)) throw error;
      this.#catchUp();
      return;
    }
    this.caller = caller;
    this.#rules = this.#rulesNow();
    this.#runs++;
    const result = this.#work.handle(this);
    if (result === pending) return;
    if (!(result instanceof Promise)) this.applied(result);
    else result.then((later) => this.applied(later)).catch((error) => this.failed(error));
  }

  applied(result: unknown): void {
    const isOutdated = this.row.onlyReads && !this.row.entry && this.#rules !== this.#rulesNow();
    if (isOutdated && !this.#maySeeAll()) {
      // What a caller sees may depend on its rights, so the read begins again under the new rules.
      (result as { close?(): void } | undefined)?.close?.();
      if (this.#runs < readsMax) this.#identify();
      else this.failed(new AuthError('old-revision'));
      return;
    }
    const recorded = this.#recording?.(undefined, result);
    if (recorded === undefined) this.#work.applied(result);
    else void recorded.then(() => this.#work.applied(result));
  }

  failed(error: unknown): void {
    const recorded = this.#recording?.(error);
    if (recorded === undefined) this.#work.failed(error);
    else void recorded.then(() => this.#work.failed(error));
  }

  #maySeeAll(): boolean {
    const caller = this.row.who === 'anyone' ? undefined : this.#pipeline.identity.atOnce(this.call);
    return caller !== undefined && isAdministrator(this.#pipeline.member, caller);
  }

  /** Enabling authentication does not raise the revision of users and roles, which is never 0. */
  #rulesNow(): number {
    const { auth } = this.#pipeline.member.state;
    return auth.isEnabled ? auth.revision : 0;
  }
}

/** Resolves when the member has caught up, has failed to, or knows no leader. */
async function catchUpIfLed(member: Member): Promise<void> {
  const { leadership } = member;
  if (!leadership.hasLeader) return;
  const caughtUp = member.linearizableBarrier().catch(() => {});
  await Promise.race([caughtUp, leadership.until(() => !leadership.hasLeader, member.requestTimeoutMs)]);
}

function falseIfTimedOut(error: unknown): false {
  if (error instanceof MemberError && error.code.startsWith('timeout')) return false;
  throw error;
}

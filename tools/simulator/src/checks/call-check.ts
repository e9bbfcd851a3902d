import { isRpcError } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { type Caller, nobody } from '@quorate/member';
import { RequestError, type ServerErrorCode, type SnapshotResponse } from '@quorate/protocol';
import type { Life } from '../cluster/member-life.ts';
import type { Credentials } from '../cluster/simulated-call.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { signerOf } from '../cluster/simulated-passwords.ts';
import {
  changesCluster,
  type Exchange,
  isLinearizableRead,
  loggedOf,
  permitCall,
  queueApi,
  rangesOf,
  readOf,
} from '../model/api.ts';
import { isAdministrator } from '../model/auth-model.ts';
import { show } from '../model/compare-response.ts';
import { codeOf, refusalOf } from '../model/refusal.ts';
import type { ModelState, ModelStep } from '../model/state-model.ts';
import { problemOfQueue } from './queue-check.ts';
import { problemOfLogged, problemOfRead, refusalOfDowngrade } from './response-check.ts';
import { checkSavedSnapshot } from './saved-snapshot.ts';
import type { TokenUse } from './token-times.ts';
import { Violation } from './violation.ts';

/** Errors that claim something about the state. Others, such as timeouts, a fault may cause at any time. */
const claims =
  /^(user|role|root|auth|invalid-auth|permission|lease|key|(invalid-)?downgrade)-|^(compacted|future-revision|duplicate-key)$/;

/** The verdict or the dispute for which a member must refuse a call. It is another object after each change. */
function doubtAbout({ state, databaseNotes }: Member, exchange: Exchange): object | undefined {
  const changes = /^(Put|DeleteRange|Txn|Compact|Lease(Grant|Revoke)|Auth(En|Dis)able|(User|Role)(?!Get|List).*)$/;
  const isRead = readOf(exchange) !== undefined;
  const needsAgreement = isRead ? isLinearizableRead(exchange) : changes.test(exchange.name);
  if (state.damage.isOutvoted) return isRead || needsAgreement ? state.damage.found : undefined;
  const { disputed } = databaseNotes.notes;
  const isOpen = Object.keys(disputed ?? {}).some((id) => state.membership.get(BigInt(`0x${id}`)));
  return needsAgreement && isOpen ? disputed : undefined;
}

/**
 * Checks a call against the model. If it went through the log, it must end as its entry does. Otherwise its response or
 * error must be right for one of the states that its member was in meanwhile.
 */
export class CallCheck {
  readonly #cluster: SimulatedCluster;
  readonly #life: Life;
  readonly #member: Member;
  readonly #credentials: Credentials;
  readonly #arrivedMs: number;
  /** The last entry that the member had applied when the call arrived, and that any member had. */
  readonly #ownIndex: number;
  readonly #committedIndex: number;
  readonly #loginIndex: number;
  readonly #tokenUse: TokenUse | undefined;
  readonly #hasTokenExpired: boolean;
  readonly #revoked: (() => void) | undefined;
  readonly #doubt: object | undefined;

  /** Create it when the call arrives at the member. */
  constructor(cluster: SimulatedCluster, life: Life, member: Member, credentials: Credentials, asked: Exchange) {
    const { clock, model, tokenTimes, leaseTimes } = cluster;
    this.#cluster = cluster;
    this.#life = life;
    this.#member = member;
    this.#credentials = credentials;
    this.#arrivedMs = clock.monotonicMs();
    this.#doubt = doubtAbout(member, asked);
    this.#ownIndex = member.appliedIndex;
    this.#committedIndex = model.latest.index;
    this.#loginIndex = Number(credentials.token?.split('.')[1]) + 1;
    this.#tokenUse = tokenTimes.of(life, this.#loginIndex);
    this.#hasTokenExpired = this.#tokenUse !== undefined && tokenTimes.hasExpired(this.#tokenUse, this.#arrivedMs);
    if (this.#tokenUse) this.#tokenUse.calls++;
    if (asked.name === 'LeaseKeepAlive') leaseTimes.renewing(asked.request.id);
    this.#revoked = asked.name === 'LeaseRevoke' ? leaseTimes.revoking(asked.request.id) : undefined;
  }

  /** Call it when the member ends the call. `step` is that of its entry, if it has one. Throws a Violation. */
  ended(exchange: Exchange, error: unknown, step: ModelStep | undefined): void {
    const { clock, model, rules, leaseTimes, tokenTimes } = this.#cluster;
    // An entry with an injected failure is committed and whole in memory, so a call may see it.
    const states = model.between(this.#ownIndex, this.#life.failedIndex ?? this.#member.state.consistentIndex.index);
    if (step || claims.test(codeOf(error) ?? '')) this.#revoked?.();
    const [promise, problem] = this.#check(exchange, error, step, states);
    if (problem) {
      const who = `m${this.#member.id} at entries ${states[0]?.index} to ${states.at(-1)?.index}`;
      const call = `${show(this.#credentials)} ${exchange.name} ${show(exchange.request)}`;
      throw new Violation(promise, `${problem}; ${who}, ${call} ends with ${error ?? show(exchange.response)}`);
    }
    if (!error && this.#doubt && this.#doubt === doubtAbout(this.#member, exchange)) {
      const text = `m${this.#member.id} serves ${exchange.name}, although it knows that members differ`;
      throw new Violation('disputed data is not served', text);
    }
    if (!error && isLinearizableRead(exchange)) rules.checkConfirmed(this.#member, this.#arrivedMs);
    const { name, response } = exchange;
    if ((name === 'LeaseGrant' || name === 'LeaseKeepAlive') && response?.ttl) {
      leaseTimes.promised(response.id, response.ttl, this.#arrivedMs);
    }
    if (name === 'LeaseKeepAlive' && response?.ttl) {
      // The next leader adds only an election timeout to the lease.
      rules.checkConfirmed(this.#member, this.#arrivedMs - 0.75 * this.#cluster.settings.electionMs);
    }
    if (this.#tokenUse) this.#tokenUse.calls--;
    const use = tokenTimes.of(this.#life, this.#loginIndex);
    if (!use || this.#hasTokenExpired) return;
    use.latestMs = clock.monotonicMs();
    const wasUsed = !error && name !== 'Authenticate' && states.every(({ auth }) => auth.isEnabled);
    if (wasUsed) use.earliestMs = Math.max(use.earliestMs, this.#arrivedMs);
  }

  /** Call it with all messages of a Snapshot call that has succeeded. */
  saved(messages: readonly SnapshotResponse[]): void {
    const { model, violations, members, hasDecoy } = this.#cluster;
    // Damage is copied with the database, and may have spread to other members.
    if (hasDecoy || members.some(({ mayLackData }) => mayLackData)) return;
    violations.checkLater(() => checkSavedSnapshot(`m${this.#member.id}`, messages, model, this.#ownIndex));
  }

  /** The promise that applies, and what breaks it, if anything does. */
  #check(exchange: Exchange, error: unknown, step: ModelStep | undefined, states: ModelStep[]): [string, unknown] {
    if (exchange.name in queueApi) {
      const { model } = this.#cluster;
      const met = { first: model.at(this.#committedIndex).revision, last: states.at(-1)?.revision ?? 0 };
      return ['locks and elections keep their order', problemOfQueue(model.keys, exchange, error, met)];
    }
    if (step) return ['a response is that of its entry', this.#checkLogged(exchange, error, step, states)];
    if (error) return ['no request is refused without a reason', this.#checkError(exchange, error, states)];
    return ['no wrong answer', this.#checkRead(exchange, states)];
  }

  /** Undefined if the token is not valid. */
  #callerIn({ auth }: ModelState): Caller | undefined {
    const { token, commonName } = this.#credentials;
    const { revision } = auth;
    if (token === undefined || !auth.isEnabled) return commonName ? { name: commonName, revision } : nobody;
    if (this.#cluster.settings.signedTokens > 0) return signerOf(token);
    const login = this.#hasTokenExpired ? undefined : auth.tokens.get(token);
    return login && { name: login.name, revision };
  }

  #refusalIn(exchange: Exchange, caller: Caller | undefined, state: ModelState): ServerErrorCode | undefined {
    return caller ? refusalOf(() => permitCall(this.#cluster.model, exchange, caller, state)) : 'invalid-auth-token';
  }

  /** Those of the states that include all that was committed when the call arrived. */
  #fresh(states: readonly ModelStep[]): ModelStep[] {
    return states.filter(({ index }) => index >= this.#committedIndex);
  }

  #checkLogged(exchange: Exchange, error: unknown, step: ModelStep, states: ModelStep[]): string | undefined {
    if (step.index <= this.#committedIndex) return `its entry ${step.index} is older than the call`;
    // These are checked by the member alone, and logged without their caller.
    const isAnonymous = /^(Compact|Alarm|Downgrade)$/.test(exchange.name);
    const isIdentified = (changesCluster(exchange) ? this.#fresh(states) : states).some((state) => {
      const caller = this.#callerIn(state);
      if (isAnonymous) return !this.#refusalIn(exchange, caller, state);
      return caller?.name === step.caller?.name && caller?.revision === step.caller?.revision;
    });
    if (!isIdentified) return `entry ${step.index} is by ${show(step.caller)}`;
    const code = codeOf(error);
    if (step.refusal) return code === step.refusal ? undefined : `entry ${step.index} ends with ${step.refusal}`;
    if (error) return code === 'no-space' || exchange.name === 'Compact' ? undefined : `entry ${step.index} succeeds`;
    return problemOfLogged(exchange, step, this.#member.state.lessor.minTtlSeconds);
  }

  #checkRead(exchange: Exchange, all: ModelStep[]): string | undefined {
    if (loggedOf(exchange)) return 'no entry has the request';
    const { model } = this.#cluster;
    const isLocal = exchange.name === 'LeaseTimeToLive' || !(isLinearizableRead(exchange) || changesCluster(exchange));
    const states = isLocal ? all : this.#fresh(all);
    if (states.length === 0)
      throw new Violation('no stale answer', `m${this.#member.id} lacks ${this.#committedIndex}`);
    if (this.#meetsMovingKeys(exchange)) return undefined;
    // A caller that has lost a permission must not see what was written since.
    const seen = readOf(exchange)
      ? ((exchange.response as { header?: { revision: number } }).header?.revision ?? 0)
      : 0;
    const mayRead = (state: ModelState) =>
      state.revision >= seen && !this.#refusalIn(exchange, this.#callerIn(state), state);
    if (exchange.name !== 'Authenticate' && !states.some(mayRead)) return 'the caller has no permission';
    const latest = model.between(this.#committedIndex, model.latest.index);
    const isChanging = this.#cluster.hasUnfinishedChange(this.#arrivedMs);
    const callerIn = (state: ModelState) => this.#callerIn(state);
    const { minTtlSeconds } = this.#member.state.lessor;
    return problemOfRead(this.#cluster, exchange, { own: states, latest, isChanging, callerIn, minTtlSeconds });
  }

  /** As in etcd, the keys of a lease change one by one while a large request is applied. The model lacks that entry. */
  #meetsMovingKeys({ name }: Exchange): boolean {
    return name.startsWith('Lease') && this.#member.state.backend.unfinishedChange !== undefined;
  }

  #checkError(exchange: Exchange, error: unknown, states: ModelStep[]): string | undefined {
    const code = codeOf(error);
    const isKnown = error instanceof RequestError || isRpcError(error) || /Disk|Database/.test((error as Error).name);
    if (!isKnown) return `the error is not meant for clients: ${(error as Error).stack}`;
    if (!code || !claims.test(code)) return undefined;
    return this.#isJustified(exchange, code, states) ? undefined : 'no state has a reason for that';
  }

  #isJustified(exchange: Exchange, code: ServerErrorCode, all: ModelStep[]): boolean {
    const { model } = this.#cluster;
    const { name, request } = exchange;
    if (code === 'auth-revision-old') {
      return (
        new Set(all.flatMap((state) => [state.auth.revision, this.#callerIn(state)?.revision || state.auth.revision]))
          .size > 1
      );
    }
    if (code === 'invalid-auth-token') return this.#mayBeInvalid(all);
    if (code === 'permission-denied' && name !== 'LeaseGrant' && this.#meetsMovingKeys(exchange)) {
      const isRestricted = (state: ModelState) => !isAdministrator(state.auth, this.#callerIn(state) ?? nobody);
      if (all.some(isRestricted)) return true;
    }
    if (name === 'Downgrade' && code.includes('downgrade')) {
      return this.#fresh(all).some((state) => refusalOfDowngrade(request, state) === code);
    }
    // A member that lags catches up before it refuses a write.
    const isLogged = loggedOf(exchange) && !/^(Compact|Alarm|Lease.*)$/.test(name);
    const states =
      isLogged || name === 'Authenticate' || (readOf(exchange) && isLinearizableRead(exchange))
        ? this.#fresh(all)
        : all;
    if (name === 'Authenticate') {
      const mayLogIn = ({ auth }: ModelState) =>
        auth.users.get(request.name)?.passwordHash === `hash of ${request.password}`;
      return states.some((state) => (code === 'auth-not-enabled' ? !state.auth.isEnabled : !mayLogIn(state)));
    }
    const read = readOf(exchange);
    if (code === 'compacted' || code === 'future-revision') {
      const ranges = read?.case === 'requestTxn' ? rangesOf(read.value) : [request as { revision: number }];
      // A streamed response may be cut off by a compaction that began after it.
      const isRefused = (revision: number, state: ModelState) =>
        code === 'compacted'
          ? (revision || (all[0]?.revision ?? 0)) < state.compactRevision + Number(!read)
          : revision > state.revision;
      return states.some((state) => ranges.some(({ revision }) => isRefused(revision, state)));
    }
    const callers = [...new Map(all.map((state) => [state.auth, this.#callerIn(state)])).values()];
    // The keys come from the leader, and the permissions from this member.
    const keyStates = name === 'LeaseTimeToLive' ? model.between(this.#committedIndex, model.latest.index) : [];
    const mixed = keyStates.flatMap((keys) =>
      [...new Set(all.map(({ auth }) => auth))].map((auth) => ({ ...keys, auth })),
    );
    return [...states, ...mixed].some((state) =>
      callers.some((caller) => caller && this.#refusalIn(exchange, caller, state) === code),
    );
  }

  #mayBeInvalid(states: ModelStep[]): boolean {
    const { clock, tokenTimes } = this.#cluster;
    const { auth, index } = states.at(-1) as ModelStep;
    if (this.#cluster.settings.signedTokens > 0) return false;
    // The member must wait for a login that it has not applied yet.
    if (index < this.#loginIndex) return false;
    const use = tokenTimes.of(this.#life, this.#loginIndex);
    const isRevoked = !auth.tokens.has(this.#credentials.token ?? '');
    return isRevoked || !use || this.#member.state.isReplacing || tokenTimes.mayHaveExpired(use, clock.monotonicMs());
  }
}

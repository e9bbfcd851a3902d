import type { Member } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import { AlarmType } from '@quorate/protocol';
import type { ModelStep, StateModel } from '../model/state-model.ts';
import type { Settings } from '../run/settings.ts';
import { checkTimeLeft, leaseLivesMs } from './lease-check.ts';
import { Violation } from './violation.ts';

/** How long a leader that commits may take to revoke an expired lease: two attempts, in milliseconds. */
const revocationMsMax = 16_000;

/** One lease, from its grant to its end. Times are true milliseconds. */
interface LeaseLife {
  readonly index: number;
  readonly ttl: number;
  /** Clients may rely on it until then. */
  promisedMs: number;
  /** When it ended, unless a client may have revoked it. */
  expiredMs?: number;
  /** For how long the current leader has known it to be expired, while it committed other entries. */
  overdueMs: number;
  /** The most leases that there were beside it. It may expire after all of them. */
  leasesMax: number;
}

/**
 * Checks that leases last as long as clients were told, and not much longer. It need not wait for their end: the
 * leader's deadlines and the checkpoints in the log must allow for that at any time. Throws Violations.
 */
export class LeaseTimes {
  readonly #clock: Clock;
  readonly #model: StateModel;
  readonly #settings: Settings;
  /** The latest lease with each id. */
  readonly #lives = new Map<bigint, LeaseLife>();
  readonly #granted = new Set<string>();
  /** For each id, the number of revocations by clients that may still take effect. */
  readonly #revoking = new Map<bigint, number>();
  /** For the ids that checked calls have granted, whether one has tried to renew it. */
  readonly #isRenewed = new Map<bigint, boolean>();
  #last: { readonly leader: Member; readonly term: number; readonly ms: number; readonly index: number } | undefined;

  constructor(clock: Clock, model: StateModel, settings: Settings) {
    this.#clock = clock;
    this.#model = model;
    this.#settings = settings;
  }

  /** Call it with each new step of the model. */
  applied({ asked, refusal, index }: ModelStep): void {
    if (refusal || !asked) return;
    const { kind, request } = asked;
    if (kind === 'leaseGrant')
      this.#lives.set(request.id, { index, ttl: request.ttl, promisedMs: 0, overdueMs: 0, leasesMax: 0 });
    if (kind === 'leaseGrant') this.#granted.add(`${request.id} ${request.ttl}`);
    if (kind === 'leaseCheckpoint') for (const { id } of request.checkpoints) this.#check(id);
    if (kind !== 'leaseRevoke' || this.#revoking.get(request.id)) return;
    const life = this.#lives.get(request.id);
    if (life) life.expiredMs = this.#clock.monotonicMs();
    this.#check(request.id);
  }

  /** A client asks to revoke a lease. Call the returned function if it learns what became of that. */
  revoking(id: bigint): () => void {
    const add = (count: number) => void this.#revoking.set(id, (this.#revoking.get(id) ?? 0) + count);
    add(1);
    return () => add(-1);
  }

  /** Whether a lease with this id was ever granted for this time. */
  hasHad(id: bigint, ttl: number): boolean {
    return this.#granted.has(`${id} ${ttl}`);
  }

  renewing(id: bigint): void {
    this.#isRenewed.set(id, true);
  }

  /** A request that arrived at `askedMs` has granted or renewed a lease. */
  promised(id: bigint, ttl: number, askedMs: number): void {
    const life = this.#lives.get(id);
    if (!this.#isRenewed.has(id)) this.#isRenewed.set(id, false);
    if (life?.ttl !== ttl) return;
    life.promisedMs = Math.max(life.promisedMs, askedMs + leaseLivesMs(ttl, 1 + this.#settings.driftMax));
    this.#check(id);
  }

  #check(id: bigint): void {
    const { promisedMs = 0, expiredMs } = this.#lives.get(id) ?? {};
    const checkpoint = this.#model.latest.leases.get(id)?.checkpoint || Number.POSITIVE_INFINITY;
    const endMs = expiredMs ?? this.#clock.monotonicMs() + checkpoint * 1000;
    if (endMs + 1 >= promisedMs) return;
    const how = expiredMs === undefined ? 'would end with a new leader' : 'ended';
    throw new Violation('no lease expires early', `lease ${id} ${how} at ${endMs} ms, and not at ${promisedMs} ms`);
  }

  /** Call it regularly, with the leader of the latest term if that is running, and by how much its clock is ahead. */
  look(leader: Member | undefined, aheadMs = 0): void {
    const last = this.#last;
    const [ms, { index }] = [this.#clock.monotonicMs(), this.#model.latest];
    this.#last = leader?.state.lessor.isPrimary ? { leader, term: leader.term, ms, index } : undefined;
    if (!leader || !this.#last) return;
    const isSteady = last?.leader === leader && last.term === leader.term;
    const { leases, alarms } = this.#model.at(leader.appliedIndex);
    const commits = isSteady && last.index < index && !alarms.some(({ alarm }) => alarm === AlarmType.Corrupt);
    const { lessor } = leader.state;
    for (const [id, lease] of leases) {
      const [life, left] = [this.#lives.get(id), lessor.lookup(id)?.remainingTtl];
      if (life?.index !== lease.index || left === undefined) continue;
      life.leasesMax = Math.max(life.leasesMax, leases.size);
      // With knobs turned, leases expire and are revoked one after the other. Otherwise hundreds a second do.
      const queueSeconds = this.#settings.knobPercent > 0 ? life.leasesMax + 1 : Math.floor(life.leasesMax / 500);
      if (life.promisedMs > ms) checkTimeLeft(id, life.promisedMs, left, ms + aheadMs, 1 - this.#settings.driftMax);
      // Checkpoints do not count beside a member that runs etcd, as one does in a drill.
      const isExact =
        this.#isRenewed.get(id) === false && this.#settings.recoveryDrill + this.#settings.leaseDrill === 0;
      const seconds = (isExact && lease.checkpoint) || lease.ttl;
      const leftMax = Math.max(seconds, lessor.minTtlSeconds) + Math.ceil(this.#settings.electionMs / 1000);
      life.overdueMs = commits && left < 0 ? life.overdueMs + ms - last.ms : isSteady ? life.overdueMs : 0;
      const isUnnoticed = commits && life.overdueMs > 1000 * (1 + queueSeconds) && !lessor.isExpired(id);
      if (left > leftMax + queueSeconds || isUnnoticed || life.overdueMs > revocationMsMax + 1000 * queueSeconds) {
        throw new Violation('every lease ends', `lease ${id} of ${seconds} s has ${left} s left at m${leader.id}`);
      }
      if (left >= 0) life.overdueMs = 0;
    }
  }
}

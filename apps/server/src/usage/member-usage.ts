import type { Member } from '@quorate/member';
import type { CountedUsage, UsageQuery } from '@quorate/mvcc-store/structures';
import type { Clock, Timer } from '@quorate/ports';
import type { KeyUsage, PrefixQuotaUsage } from '@quorate/protocol';
import type { Account } from '@quorate/scheduler';

/** How often the revision is noted, and for how long the notes are kept. Growth is measured from the oldest. */
const markIntervalMs = 5_000;
const growthMsMax = 10 * 60_000;

/** How many prefixes `topPrefixes` has, and how old they may be before they are counted again. */
const topLength = 20;
const topAgeMsMax = 60_000;

/** What the keys of a member take in its database, and how fast that grows. */
export class MemberUsage {
  readonly #member: Pick<Member, 'state' | 'prefixQuotas'>;
  readonly #clock: Clock;
  /** Oldest first. */
  readonly #marks: {
    readonly atMs: number;
    readonly revision: number;
    readonly quotas: readonly Required<PrefixQuotaUsage>[];
  }[] = [];
  #timer: Timer | undefined;
  #top: readonly KeyUsage[] = [];
  #topAtMs = Number.NEGATIVE_INFINITY;

  constructor(member: Pick<Member, 'state' | 'prefixQuotas'>, clock: Clock) {
    this.#member = member;
    this.#clock = clock;
  }

  start(): void {
    this.#marks.push({
      atMs: this.#clock.monotonicMs(),
      revision: this.#member.state.store.revision,
      quotas: this.#member.prefixQuotas.list(),
    });
    if (this.#marks.length > growthMsMax / markIntervalMs) this.#marks.shift();
    // Writes that enter through other members fill a prefix too.
    this.#member.prefixQuotas.warn();
    this.#timer = this.#clock.setTimer(markIntervalMs, () => this.start());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Counts in slices, on the client's account. `growthMs` is 0 if growth is unknown. */
  async count(
    query: UsageQuery,
    isAbandoned?: () => boolean,
    account?: Account,
  ): Promise<CountedUsage & { readonly growthMs: number }> {
    const { store } = this.#member.state;
    // The sizes of compacted versions are gone, so the period begins no earlier than about the time of that revision.
    const mark = this.#marks.findLast(({ revision }) => revision < store.compactRevision) ?? this.#marks[0];
    const growthSince = mark && Math.max(mark.revision, store.compactRevision);
    const growthMs = mark === undefined ? 0 : Math.ceil(this.#clock.monotonicMs() - mark.atMs);
    return { ...(await store.usage({ ...query, growthSince }, { isAbandoned, account })), growthMs };
  }

  /** The quotas of prefixes, each with the refusals that it may still be causing: recent, and since it last shrank. */
  quotas(): PrefixQuotaUsage[] {
    const { prefixQuotas } = this.#member;
    return prefixQuotas.list().map((quota, at) => {
      const recent = quota.refusals - (this.#marks[0]?.quotas[at]?.refusals ?? 0);
      return { ...quota, refusals: Math.min(recent, prefixQuotas.standingRefusals(at)) };
    });
  }

  /** The largest prefixes as last counted. If that is a while ago, counts them again in the background. */
  topPrefixes(): readonly KeyUsage[] {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#topAtMs < topAgeMsMax) return this.#top;
    this.#topAtMs = nowMs;
    const keep = ({ total }: CountedUsage) => {
      this.#top = total.prefixes.length > 0 || total.versions === 0 ? total.prefixes.slice(0, topLength) : [total];
    };
    const counted = this.#member.state.store.usage({ limit: topLength });
    // It fails only when the member stops.
    if (counted instanceof Promise) counted.then(keep, () => {});
    else keep(counted);
    return this.#top;
  }
}

import { adviceOf } from '@quorate/diagnosis/conditions';
import { exponentialBackoffMs, mark, type Timer } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { BootedMember } from '../../boot/open-state.ts';
import { fetchDatabase } from '../../boot/repair/fetch-database.ts';
import type { RepairOptions } from '../../boot/repair/repair-options.ts';
import type { MemberEnd } from '../../replica/lifecycle.ts';
import type { MemberOptions } from '../../replica/member-options.ts';
import type { LogSnapshots } from '../../replica/snapshots/log-snapshots.ts';
import { type Damage, problemIn } from '../../state/database-damage.ts';
import { FatalMemberError } from '../../state/member-error.ts';

/** Longest pause between two attempts, in milliseconds. Each may make the other members read their whole database. */
const retryMsMax = 300_000;

/** How long a member that has fetched a database waits until the others can do without it, in milliseconds. */
const neededMsMax = 60_000;

type Options = Pick<MemberOptions, 'clock' | 'disk' | 'logger' | 'electionMs' | 'repair'>;

export interface DamageResponseParts {
  readonly booted: BootedMember;
  readonly snapshots: LogSnapshots;
  /** Makes this member give up leadership and avoid it, until the returned function is called. */
  readonly declareUnfit: (reason: string) => () => void;
  /** How many of these members have been connected for a while. */
  readonly countConnected: (members: readonly ClusterMember[]) => number;
  /** Whether Raft still avoids the stored peer URLs, which may be another cluster's. */
  readonly isRedirected: () => boolean;
  readonly onEnd: (end: MemberEnd) => void;
}

/**
 * What a running member does about damage. It stops leading, and fetches another member's database. It
 * goes on voting and replicating until it has one, and only then ends, so that it can be opened with it.
 */
export class DamageResponse {
  readonly #options: Options;
  readonly #parts: DamageResponseParts;
  readonly #stopped = new AbortController();
  #withdraw: (() => void) | undefined;
  #fetching: Promise<void> | undefined;
  #retry: Timer | undefined;
  #ending: Timer | undefined;

  constructor(options: Options, parts: DamageResponseParts) {
    this.#options = options;
    this.#parts = parts;
  }

  start(): void {
    const { damage } = this.#parts.booted.state;
    // Damage is found in the middle of other work.
    damage.onChange(() => this.#options.clock.nextTurn(() => this.#respond(0)));
    this.#respond(0);
  }

  /** Resolves when nothing is written any more. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    this.#retry?.cancel();
    this.#ending?.cancel();
    await this.#fetching;
  }

  #respond(failures: number): void {
    const { repair, clock, logger, electionMs } = this.#options;
    const { booted, declareUnfit } = this.#parts;
    const damage = booted.state.damage.found;
    const { signal } = this.#stopped;
    if (signal.aborted) return;
    this.#retry?.cancel();
    if (damage === undefined) {
      this.#withdraw?.();
      this.#withdraw = undefined;
      return;
    }
    this.#withdraw ??= declareUnfit('its database is damaged');
    if (repair === undefined || this.#fetching || (booted.state.damage.isOutvoted && repair.keepsOutvoted)) return;
    mark('a running member fetches a database');
    this.#fetching = this.#fetch(damage, repair).then(
      () => this.#endWhenSpared(booted.state.damage.found ?? damage, clock.monotonicMs() + neededMsMax),
      (error) => {
        this.#fetching = undefined;
        if (signal.aborted) return;
        mark('a running member fails to fetch a database');
        logger.warn('cannot repair the damaged database yet', {
          error: problemIn(error),
          'what-to-do': adviceOf({
            key: 'database-damaged/no-donor',
            command: repair.restoreCommand ?? 'quoratectl snapshot restore',
          }),
        });
        const delayMs = exponentialBackoffMs(failures + 1, electionMs, retryMsMax);
        this.#retry = clock.setTimer(delayMs, () => this.#respond(failures + 1));
      },
    );
  }

  #endWhenSpared(damage: Damage, deadlineMs: number): void {
    const { clock, electionMs } = this.#options;
    if (this.#stopped.signal.aborted) return;
    if (clock.monotonicMs() < deadlineMs && this.#isNeeded()) {
      this.#ending = clock.setTimer(electionMs / 4, () => this.#endWhenSpared(damage, deadlineMs));
    } else this.#parts.onEnd({ kind: 'damaged', damage, error: new FatalMemberError(damage.problem) });
  }

  /** Whether writes may stop if this member ends now, but not if it waits. */
  #isNeeded(): boolean {
    const { clock, electionMs } = this.#options;
    const { booted, countConnected } = this.#parts;
    const voters = booted.state.membership.voters();
    const others = voters.filter(({ id }) => id !== booted.log.memberId);
    if (others.length === voters.length || others.length < 2) return false;
    // The voters take turns by the clock, with a gap after each, so that two of them do not end at the same time.
    const turn = Math.floor(clock.wallMs() / (electionMs / 2)) % (2 * voters.length);
    const rank = others.filter(({ id }) => id < booted.log.memberId).length;
    return turn !== 2 * rank || countConnected(others) <= voters.length / 2;
  }

  async #fetch({ trustedIds }: Damage, given: RepairOptions): Promise<void> {
    const { booted, snapshots } = this.#parts;
    const { membership } = booted.state;
    // From here on the member keeps its log, as long as that fits into memory.
    await snapshots.idle();
    const others = membership.list().filter(({ id }) => id !== booted.log.memberId);
    const trusted = others.filter(({ id }) => trustedIds?.includes(id));
    // The trusted members may all have been replaced since, with their own data.
    const peers = trusted.length > 0 ? trusted : others;
    const wanted = { indexMin: snapshots.snapshotIndex, voters: membership.voters().length };
    const repair = { ...given, ignoresStoredUrls: this.#parts.isRedirected() };
    await fetchDatabase(peers, { ...this.#options, ...booted, ...wanted, repair, signal: this.#stopped.signal });
  }
}

import type { Timer } from '@quorate/ports';
import { exponentialBackoffMs } from '@quorate/protocol/internal';
import { startingFingerprint } from '../boot/boot-log.ts';
import type { BootedMember } from '../boot/boot-member.ts';
import type { MemberEnd } from '../member-end.ts';
import { FatalMemberError } from '../member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import type { LogSnapshots } from '../snapshots/log-snapshots.ts';
import { type Damage, problemIn } from './database-damage.ts';
import { fetchDatabase } from './fetch-database.ts';
import type { RepairHistory } from './repair-history.ts';
import type { RepairOptions } from './repair-options.ts';
import { Scrubber } from './scrubber.ts';

/** Longest pause between two attempts, in milliseconds. Each may make the other members read their whole database. */
const retryMsMax = 300_000;

export interface DamageResponseParts {
  readonly booted: BootedMember;
  readonly history: RepairHistory;
  readonly snapshots: LogSnapshots;
  /** Makes this member give up leadership and avoid it, until the returned function is called. */
  readonly declareUnfit: (reason: string) => () => void;
  readonly onEnd: (end: MemberEnd) => void;
}

/**
 * What a running member does about damage. It looks for it, stops leading, and fetches another member's database. It
 * goes on voting and replicating until it has one, and only then ends, so that it can be opened with it.
 */
export class DamageResponse {
  readonly #options: MemberOptions;
  readonly #parts: DamageResponseParts;
  readonly #scrubber: Scrubber | undefined;
  readonly #stopped = new AbortController();
  #withdraw: (() => void) | undefined;
  #fetching: Promise<void> | undefined;
  #retry: Timer | undefined;

  constructor(options: MemberOptions, parts: DamageResponseParts) {
    const { clock, scrubBytesPerSecond } = options;
    this.#options = options;
    this.#parts = parts;
    if (scrubBytesPerSecond) this.#scrubber = new Scrubber(parts.booted.state, clock, scrubBytesPerSecond);
  }

  start(): void {
    const { damage } = this.#parts.booted.state;
    // Damage is found in the middle of other work.
    damage.onChange(() => this.#options.clock.nextTurn(() => this.#respond(0)));
    this.#respond(0);
    this.#scrubber?.start();
  }

  /** Resolves when nothing is written any more. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    this.#scrubber?.stop();
    this.#retry?.cancel();
    await this.#fetching;
  }

  #respond(failures: number): void {
    const { repair, clock, logger, electionMs } = this.#options;
    const { booted, declareUnfit, onEnd } = this.#parts;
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
    if (repair === undefined || this.#fetching) return;
    this.#fetching = this.#fetch(repair, damage).then(
      () => {
        if (!signal.aborted) onEnd({ kind: 'damaged', damage, error: new FatalMemberError(damage.problem) });
      },
      (error) => {
        this.#fetching = undefined;
        if (signal.aborted) return;
        logger.warn('cannot repair the damaged database yet', {
          error: problemIn(error),
          'what-to-do': `if no member has intact data, restore with \`${repair.restoreCommand ?? 'quoratectl snapshot restore'}\``,
        });
        const delayMs = exponentialBackoffMs(failures + 1, electionMs, retryMsMax);
        this.#retry = clock.setTimer(delayMs, () => this.#respond(failures + 1));
      },
    );
  }

  async #fetch(repair: RepairOptions, { trustedIds }: Damage): Promise<void> {
    const { booted, history, snapshots } = this.#parts;
    const { log, layout, state } = booted;
    const { memberId, clusterId } = log;
    await history.requireRoom(repair.repairsMax);
    // From here on the member keeps its log, as long as that fits into memory.
    await snapshots.idle();
    const request = { memberId, clusterId, fingerprint: startingFingerprint(log), indexMin: snapshots.snapshotIndex };
    const peers = state.membership
      .list()
      .filter(({ id }) => id !== memberId && (trustedIds?.includes(id) ?? true))
      .map(({ peerUrls }) => peerUrls);
    await fetchDatabase(peers, { ...this.#options, layout, repair, request, signal: this.#stopped.signal });
  }
}

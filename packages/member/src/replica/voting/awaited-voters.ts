import { adviceOf } from '@quorate/diagnosis/conditions';
import { RepeatedWarning } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { BootedMember } from '../../boot/open-state.ts';
import type { Doubt } from '../../boot/statuses.ts';
import type { MemberOptions } from '../member-options.ts';

const doubts = {
  torn: 'its last write was incomplete',
  copied: 'its log is a copy, which may be an old one, or the record of its end is lost',
  unchecked: 'it has lost files since it last caught up',
};

/** Why a member does not vote. */
export interface WithheldVote {
  readonly doubt: Doubt;
  readonly awaited: readonly bigint[];
}

type Options = Pick<MemberOptions, 'clock' | 'disk' | 'logger' | 'lostMemberIds'>;

/** Tells the operator whom a member in doubt waits for, and takes the operator's word that it need not. */
export class AwaitedVoters {
  readonly givenUpIds: Set<bigint>;
  readonly #options: Options;
  readonly #booted: BootedMember;
  readonly #warning: RepeatedWarning;
  #awaited: readonly bigint[] = [];

  constructor(options: Options, booted: BootedMember) {
    const { clock, logger, lostMemberIds = [] } = options;
    this.#options = options;
    this.#booted = booted;
    this.givenUpIds = new Set(lostMemberIds);
    const message = 'this member may have lost the end of its log, and waits for all voters before it votes';
    this.#warning = new RepeatedWarning(
      (_, fields) => logger.warn(message, fields),
      () => clock.monotonicMs(),
    );
    const ids = lostMemberIds.filter((id) => id === booted.log.memberId || !booted.state.membership.get(id)).map(hexId);
    if (ids.length === 0) return;
    // A name such as db4 passes for an id.
    const members = booted.state.membership.list().map(({ id, name }) => `${name} (${hexId(id)})`);
    logger.warn('--lost-members has ids that are not those of other members', { ids, members });
  }

  get withheld(): WithheldVote | undefined {
    const { doubt } = this.#booted.recovery.log;
    return doubt && this.#awaited.length > 0 ? { doubt, awaited: this.#awaited } : undefined;
  }

  waitFor(awaited: readonly bigint[]): void {
    this.#awaited = awaited;
    const { withheld } = this;
    if (!withheld) return;
    const ids = awaited.map(hexId);
    this.#warning.add({
      reason: doubts[withheld.doubt],
      'waits-for': ids,
      'what-to-do': adviceOf({
        key: 'vote-withheld/waiting',
        member: 'this member',
        awaited: ids.join(' and '),
        ids: ids.join(),
        file: this.#booted.layout.upToDatePath,
      }),
    });
    void this.#obeyOperator();
  }

  /** The file counts once, so that it does not get into a backup. */
  async #obeyOperator(): Promise<void> {
    const { disk, logger } = this.#options;
    const path = this.#booted.layout.upToDatePath;
    const awaited = this.#awaited;
    try {
      if (!(await disk.kind(path))) return;
      await disk.remove(path);
    } catch (error) {
      return logger.warn('cannot remove a file', { path, error: String(error) });
    }
    logger.warn('the operator says that this member is up to date, so it stops waiting', {
      'waited-for': awaited.map(hexId),
    });
    for (const id of awaited) this.givenUpIds.add(id);
    this.#awaited = [];
  }
}

import { adviceOf } from '@quorate/diagnosis/conditions';
import { assert, type Clock, type Logger, Periodic, RepeatedWarning } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { urlsOf } from '../../boot/join/bootstrap.ts';
import type { Callers, InitialCluster, PeerAddress } from '../../boot/join/joiner.ts';
import { selfIn } from '../../boot/join/report-on.ts';
import { FatalMemberError } from '../../state/member-error.ts';
import { aloneText, othersFilesText, shortCopyText, type Whereabouts, yieldingText } from './origin-messages.ts';
import { type Standing, yieldsTo } from './origin-rule.ts';
import { type FoundRival, isAlone, OriginSurvey, type OriginSurveyOptions, type Survey } from './origin-survey.ts';

/** Pause between two surveys before the member serves, and afterwards, in milliseconds. */
const startingMs = 200;
const servingMs = 1000;

/** How often a copy asks again a caller that has not listed its members. It may never be able to. */
const roundsMax = 10;

export interface OriginCheckOptions extends Omit<OriginSurveyOptions, 'peerUrls'> {
  readonly settings: Whereabouts & {
    readonly peerUrls: readonly string[];
    readonly initialCluster: InitialCluster;
    readonly autoReplace?: boolean | undefined;
  };
  /** Whether this start has forced a new cluster. */
  readonly isForced: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly callers: Callers;
}

/**
 * Looks for rivals of a member, and ends it if `yieldsTo` says so. While a member has a leader and no stranger calls,
 * it sends no request.
 */
export class OriginCheck {
  readonly #options: OriginCheckOptions;
  readonly #survey: OriginSurvey;
  readonly #periodic: Periodic;
  readonly #warning: RepeatedWarning;
  #hasYielded = false;
  /** Whether it serves without the id of its origin, because no member has responded. */
  #lacksResponse = false;

  constructor(options: OriginCheckOptions) {
    const { clock, logger, settings } = options;
    this.#options = options;
    this.#survey = new OriginSurvey({ ...options, peerUrls: settings.peerUrls });
    this.#periodic = new Periodic(clock);
    this.#warning = new RepeatedWarning(
      (_, fields) => logger.warn('a member of another origin claims a place in this cluster, and is kept out', fields),
      () => clock.monotonicMs(),
    );
  }

  /** Call it before the member starts, because a single voter then elects itself at once. Rejects if it must not. */
  async admit(): Promise<void> {
    const { member, settings, isForced, callers } = this.#options;
    const { gate, databaseNotes, state } = member;
    const { yielded } = databaseNotes.notes;
    if (isForced) return yielded === undefined ? undefined : databaseNotes.note({ yielded: undefined });
    if (yielded !== undefined) throw new FatalMemberError(yielded);
    const self = state.membership.get(member.id);
    const namesake = state.membership.list().find(({ name }) => name === settings.name);
    const isHere = ({ peerUrls }: ClusterMember) => peerUrls.some((url) => settings.peerUrls.includes(url));
    // Two machines would vote and acknowledge under one id.
    if (self && namesake && self.name !== namesake.name && isHere(namesake) && !isHere(self)) {
      throw new FatalMemberError(othersFilesText(self, gate.isFresh && gate.origin.kind === 'restored', settings));
    }
    if (!self || !isAlone(member)) return;
    // A leader has reached it before it elected itself. Alone, it would wait for nobody.
    if (databaseNotes.log.name === 'outdated') throw new FatalMemberError(yieldingText('old-copy', member, settings));
    if (member.isShort && !gate.isFresh) {
      // The next start no longer sees that the log was short.
      const text = shortCopyText(settings);
      await databaseNotes.note({ yielded: text });
      throw new FatalMemberError(text);
    }
    if (!gate.isFresh || gate.origin.kind !== 'restored') return;
    const { otherUrls } = urlsOf(settings.name, settings.initialCluster);
    const named = otherUrls.filter((urls) => !urls.some((url) => settings.peerUrls.includes(url)));
    if (named.length > 0 && settings.initialCluster.members.has(settings.name)) {
      throw new FatalMemberError(aloneText(named, settings));
    }
    await callers.arrived();
    const error = await this.#decide(await this.#survey.of(this.#addresses(false)));
    if (error instanceof Error) throw error;
  }

  start(): void {
    const { member } = this.#options;
    const watch = async () => {
      for (;;) {
        await this.#look(member.gate.own.status !== 'serving');
        if (this.#lacksResponse) await this.#askForId();
        await this.#periodic.pause(member.lifecycle.isAt('serving') ? servingMs : startingMs);
      }
    };
    watch().catch((error) => this.#periodic.isStopped || member.lifecycle.fail(error));
  }

  stop(): void {
    this.#periodic.stop();
  }

  /** Call it last before the member serves. Resolves with false if it must not. A healthy restart does not wait. */
  async confirm(): Promise<boolean> {
    const { member, callers, isForced } = this.#options;
    const { gate } = member;
    const { files } = this.#survey;
    if (isAlone(member) && files !== 'own') {
      for (let round = 0; round < roundsMax; round++) {
        await callers.arrived();
        if (!(await this.#look(false)).isIncomplete || files !== 'copied') break;
        await this.#periodic.pause(2 * startingMs);
      }
    }
    const isRestored = gate.isFresh && gate.origin.kind === 'restored';
    if (isForced || member.formerPeers.length > 0 || isRestored || this.#survey.hasSeenOther) {
      await this.#look(true);
    }
    if (this.#hasEnded) return false;
    assert(member.databaseNotes.notes.yielded === undefined, 'one cluster per id: a member that has yielded is down');
    await gate.settle(member.leadership.leaderId);
    await this.#askForId();
    return !this.#hasEnded;
  }

  get #hasEnded(): boolean {
    return this.#hasYielded || this.#periodic.isStopped;
  }

  /**
   * A member that got its data from the first leader has connected before there was an id. Without one, its files could
   * pass for those of a later restore from the same snapshot. A cluster that etcd or Quorate 0.4 has begun has none.
   */
  async #askForId(): Promise<void> {
    const { member } = this.#options;
    const { kind, id } = member.gate.origin;
    const isOwed = kind === 'restored' && !id && member.peerAddresses.length > 0;
    const shown = isOwed ? await this.#survey.originOfQuorum() : undefined;
    this.#lacksResponse = isOwed && !shown;
    if (shown && !this.#hasEnded) await member.gate.settle(member.leadership.leaderId, shown);
  }

  async #look(asksMembers: boolean): Promise<Survey> {
    const { member } = this.#options;
    let survey = await this.#survey.of(this.#addresses(asksMembers));
    // A rival's word counts only beside that of this member's own peers.
    if (!asksMembers && survey.rivals.length > 0) survey = await this.#survey.of(this.#addresses(true));
    const end = await this.#decide(survey);
    if (end === 'removed') member.lifecycle.end({ kind: 'removed' });
    else if (end) member.lifecycle.fail(end);
    return survey;
  }

  #addresses(asksMembers: boolean): PeerAddress[] {
    const { member, callers } = this.#options;
    const { gate } = member;
    const peers = member.peerAddresses.filter(({ id }) => asksMembers || gate.toAsk.has(id));
    gate.toAsk.clear();
    const former = member.lifecycle.isAt('serving') ? [] : member.formerPeers;
    const all = [...callers.list().map((caller) => ({ ...caller, isCaller: true })), ...former, ...peers];
    return [...new Map(all.map((address) => [`${address.id} ${address.urls}`, address])).values()];
  }

  /** Resolves with how the member ends, if it does. */
  async #decide(survey: Survey): Promise<FatalMemberError | 'removed' | undefined> {
    const { member, settings } = this.#options;
    for (const rival of survey.rivals) {
      if (!(await this.#isRival(rival))) continue;
      if (this.#hasEnded) return undefined;
      const reason = yieldsTo(this.#standing(survey, rival), rival);
      if (reason === undefined) {
        const advice = adviceOf('two-clusters/origins');
        this.#warning.add({ 'remote-peer-id': hexId(rival.id), 'remote-peer-urls': rival.urls, 'what-to-do': advice });
      } else {
        this.#hasYielded = true;
        // The operator has added this machine again, and its old files are set aside.
        const successor = rival.hasSameClusterId ? selfIn(rival.view, settings.peerUrls) : undefined;
        if (reason === 'superseded' && settings.autoReplace && successor && successor.id !== member.id)
          return 'removed';
        const yielded = yieldingText(reason, member, settings, rival);
        // Its service manager starts it again, maybe while the rival is down. Only a log that is still new asks again.
        const isLasting = reason === 'taken' ? !member.databaseNotes.log.isNew : reason !== 'superseded';
        if (isLasting) await member.databaseNotes.note({ yielded }).catch(() => {});
        return new FatalMemberError(yielded);
      }
    }
    return undefined;
  }

  /** After a restart, a member may only seem alone, because the entry that added the caller is not applied yet. */
  async #isRival({ id, isOther }: FoundRival): Promise<boolean> {
    const { member } = this.#options;
    const { membership } = member.state;
    try {
      if (isAlone(member) && !member.gate.isFresh) await member.linearizableBarrier();
    } catch {
      return false;
    }
    return isOther || (isAlone(member) && !membership.get(id) && !membership.isRemoved(id));
  }

  #standing({ own }: Survey, rival: FoundRival): Standing {
    const { member, isForced } = this.#options;
    const { gate, lifecycle, leadership, state } = member;
    const hasServed = lifecycle.isAt('serving');
    const voters = state.membership.voters();
    const hasQuorum = 2 * (1 + own.filter(({ id }) => voters.some((each) => each.id === id)).length) > voters.length;
    // etcd does not say whether it serves. Under the same cluster id, it may be serving the rival.
    const isPeerServing = own.some(({ shown }) =>
      shown.status ? shown.status === 'serving' : !rival.hasSameClusterId,
    );
    const isOwnBlank = own.every(({ shown }) => shown.isBlank !== false);
    return {
      kind: gate.origin.kind,
      isFresh: gate.isFresh || (isForced && !hasServed),
      isBlank: gate.own.isBlank === true && (gate.isFresh || hasServed) && isOwnBlank,
      isAlone: isAlone(member),
      wasAlwaysAlone: isAlone(member) && state.membership.list().length + state.membership.removedIds().length <= 1,
      isClusterServing: isPeerServing || (hasServed && (leadership.hasLeader || hasQuorum)),
    };
  }
}

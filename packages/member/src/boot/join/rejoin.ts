import { adviceOf } from '@quorate/diagnosis/conditions';
import { assert, pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { hasWal } from '@quorate/wal';
import { hasRun, successorOf } from '../../state/cluster/successor.ts';
import { problemIn } from '../../state/database-damage.ts';
import { FatalMemberError } from '../../state/member-error.ts';
import type { MemberDirectory } from '../boot-log.ts';
import type { Findings, Found } from '../decide.ts';
import type { RecoveryOptions } from '../recovery-state.ts';
import { asMemberOf, bootstrapOf, callersOf, isRestored, ownUrlsIn, urlsOf, viewOf } from './bootstrap.ts';
import type { ClusterView, InitialCluster, Joiner, MarkerFile, MemberBootstrap } from './joiner.ts';
import { isBlank, pastIn, type Report, reportOn, type Survey, selfIn, viewsIn } from './report-on.ts';
import { countSelfReplacements } from './set-aside.ts';

/** Pause between two rounds of questions, and between two reminders of why the member waits, in milliseconds. */
const roundMs = 500;
const reminderMs = 10_000;

/** How long the others may put off a replacement, in milliseconds. They need 5 s to count each other as connected. */
const patienceMs = 10_000;

/** Time limits for a view, and for a request that needs a quorum: longer than the other member's own by default. */
const viewTimeoutMs = 2000;
const quorumTimeoutMs = 8000;

/** How many sets of damaged files a directory takes. A disk that damages more should be replaced itself. */
const setAsideMax = 3;

type Options = RecoveryOptions & MemberDirectory & { readonly joiner: Joiner };

/**
 * Finds the identity of a member without a usable log. One that has lost its log has forgotten its votes and what it
 * acknowledged. Under `--auto-replace` it comes back with a new id:
 *
 * 1. It learns from a quorum which member has its peer URLs.
 * 2. It notes that member, and asks the others to replace it. If they refuse, it removes the note: a removal that
 *    follows is an operator's, and must not be undone.
 * 3. It sets aside what is left of its files, and creates a log as the successor. It removes the note before it
 *    sends its first message.
 *
 * After a crash it starts over, and each step finds out whether it was done.
 */
export class Rejoin {
  readonly #options: Options;
  readonly #initial: InitialCluster;
  #marker: MarkerFile | undefined;
  /** When the others first put off its replacement. */
  #deferredMs: number | undefined;
  #isKnownToHaveRun = false;
  #report: Report = { peers: 'unasked' };
  /** An empty directory whose disk may be missing. */
  #unmounted: string | undefined;
  #bootstrapped: MemberBootstrap | undefined;
  #told = { reason: '', atMs: 0 };

  constructor(options: Options, initial: InitialCluster) {
    this.#options = options;
    this.#initial = initial;
  }

  /** What the new log is created with. */
  get identity(): MemberBootstrap {
    const [{ founding }, { view, self }] = [this.#initial, this.#report];
    assert(!self || !hasRun(self), 'one log per id: a new log gets an id that has never run');
    if (this.#bootstrapped) return this.#bootstrapped;
    const isFounder = self?.id === founding?.memberId && !(view && isRestored(view));
    if (founding && (!self || isFounder)) return founding;
    assert(view !== undefined, 'a member joins only a cluster that it has seen');
    return asMemberOf(view, self?.id ?? 0n);
  }

  async bootstrap(): Promise<Partial<Found>> {
    await this.#readMarker();
    const { joiner, layout } = this.#options;
    this.#bootstrapped = await bootstrapOf(joiner, this.#initial, layout.walDirectory);
    const isFounding = this.#bootstrapped.state === 'new' && !this.#options.forceNewCluster;
    return { peers: isFounding ? 'founding' : 'unused', past: this.#marker ? 'has-run' : 'none' };
  }

  async ask(found: Found): Promise<Partial<Found>> {
    const survey = await this.#survey(found);
    const first = reportOn(survey);
    const certain = await this.#certainView(first);
    this.#report = certain ? reportOn(survey, certain) : first;
    this.#unmounted = certain && (await this.#findUnmounted());
    const mount = this.#unmounted ? 'unproven' : 'present';
    return { peers: this.#report.peers, past: pastIn(survey, this.#report), mount };
  }

  async #readMarker(): Promise<void> {
    const { layout, joiner } = this.#options;
    this.#marker = (await Promise.all(layout.roots.map((root) => joiner.mounts.findWitness(root)))).find(Boolean);
  }

  async replace(found: Found): Promise<Partial<Found>> {
    const { view, self = this.#options.recovery.replacing } = this.#report;
    assert(view !== undefined && self !== undefined, 'a quorum has said which member this is');
    const isWorn = !isEmpty(found) && (await countSelfReplacements(this.#options)) >= setAsideMax;
    const worn = `its files were set aside ${setAsideMax} times before; check the disk, and then delete member.damaged-*`;
    const { reason, isFinal } = isWorn ? { reason: worn, isFinal: true } : await this.#replace(self, view);
    this.#report = { peers: 'refused', view, detail: reason };
    if (isFinal) return { peers: 'refused' };
    // After a request that may have had an effect, the next round shows what has become of it.
    const nowMs = this.#options.clock.monotonicMs();
    this.#deferredMs = isFinal === false && found.peers === 'used' ? (this.#deferredMs ?? nowMs) : undefined;
    return nowMs - (this.#deferredMs ?? nowMs) >= patienceMs ? { peers: 'deferred' } : this.wait(found, '');
  }

  /** Why the member stops; undefined if that has nothing to do with the other members. */
  refusal(found: Found, reason: string): FatalMemberError | undefined {
    if (!this.#bootstrapped) return failure(found.problem, this.explain(found, reason));
    const problem = `there is no log in ${this.#options.layout.walDirectory}`;
    return isEmpty(found) ? failure(problem, this.#hint ?? reason) : undefined;
  }

  get #hint(): string | undefined {
    const path = this.#marker?.path;
    return path && `it has run here before, and founds a new cluster only if you delete ${path}`;
  }

  explain(found: Found, reason: string): string {
    const [{ view, detail }, unmounted] = [this.#report, this.#unmounted];
    const noMount = unmounted && `nothing shows that the disk for ${unmounted} is mounted; mount it, if there is one`;
    const wouldFound = !view && isEmpty(found) && this.#initial.founding;
    const marker = found.peers === 'added' && this.#marker;
    const mayJoin = marker && `${marker.path} says that it has run here; delete it if that was before \`member add\``;
    return [reason, detail, noMount, wouldFound && this.#hint, mayJoin].filter(Boolean).join('; ');
  }

  async wait(found: Found, why: string): Promise<Partial<Found>> {
    const [{ clock, joiner }, reason] = [this.#options, this.explain(found, why)];
    if (reason !== this.#told.reason || clock.monotonicMs() - this.#told.atMs >= reminderMs) {
      this.#told = { reason, atMs: clock.monotonicMs() };
      const needsAdvice = !this.#report.view || this.#report.peers === 'added';
      const advice = needsAdvice && { 'what-to-do': adviceOf('member-down/without-data') };
      joiner.logger.warn('this member has no usable data, and waits', { reason, error: found.problem, ...advice });
    }
    await this.rest();
    return { peers: 'unasked' };
  }

  rest(): Promise<void> {
    return pause(this.#options.clock, roundMs);
  }

  async #survey(found: Found): Promise<Survey> {
    await this.#readMarker();
    const { joiner, recovery } = this.#options;
    const { ownUrls: given, otherUrls } = urlsOf(joiner.name, this.#initial);
    const isFounder = this.#initial.founding !== undefined;
    const own = { isEmpty: isEmpty(found), replacing: recovery.replacing, marker: this.#marker, isFounder };
    // The flags of the first member of a cluster that grew name nobody else.
    const named = [...otherUrls, ...(own.marker?.otherUrls ?? []), ...(await callersOf(joiner, this.#initial))];
    const known = [...new Map(named.map((at) => [`${at}`, at])).values()];
    joiner.onFounding(known.length > 0 && isFounder && isBlank(own) && !this.#isKnownToHaveRun);
    const viewAt = (urls: readonly string[]) => joiner.peers.view(urls, viewTimeoutMs).catch(() => undefined);
    const others = await Promise.all(known.map(async (urls) => ({ urls, view: await viewAt(urls) })));
    const ownUrls = await ownUrlsIn(viewsIn(others), given, known, joiner.peers);
    const selves = viewsIn(others).map((view) => selfIn(view, ownUrls));
    this.#isKnownToHaveRun = selves.some((self) => self && hasRun(self));
    if (this.#isKnownToHaveRun) joiner.onFounding(false);
    return { ...own, ownUrls, others };
  }

  async #certainView({ checks = [], askedUrls = [], view, self }: Report): Promise<ClusterView | undefined> {
    const { peers } = this.#options.joiner;
    const viewAt = (urls: readonly string[]) => viewOf(peers, urls, viewTimeoutMs);
    const caughtUp = (urls: readonly string[]) => peers.catchUp(urls, quorumTimeoutMs).then(() => viewAt(urls));
    const expects = ({ members }: ClusterView) => members.some((each) => each.id === self?.id && !hasRun(each));
    const expected = async () => ((await Promise.all(askedUrls.map(viewAt))).every(expects) ? view : undefined);
    for (const check of checks) {
      const certain = await (check === 'quorum' ? Promise.any(askedUrls.map(caughtUp)) : expected()).catch(() => {});
      if (certain) return certain;
    }
    return undefined;
  }

  /** A directory without a trace of this member may be the mount point of a disk that is missing. */
  async #findUnmounted(): Promise<string | undefined> {
    const { disk, joiner, recovery, layout } = this.#options;
    const { dataDirectory, walDirectory, databasePath } = layout;
    const isLogApart = walDirectory !== `${layout.memberDirectory}/wal`;
    const hasLog = await hasWal(disk, walDirectory);
    const hasData = (await disk.kind(databasePath)) || recovery.replacing || (hasLog && !isLogApart);
    if (!hasData && !(await joiner.mounts.isMounted(dataDirectory))) return dataDirectory;
    return isLogApart && !hasLog && !(await joiner.mounts.isMounted(walDirectory)) ? walDirectory : undefined;
  }

  /** All that return ask in the same order, so that one member takes their requests one at a time. */
  async #replace(lost: ClusterMember, { members }: ClusterView): Promise<{ reason: string; isFinal?: boolean }> {
    const { joiner, recovery } = this.#options;
    const [{ peers }, noted] = [joiner, recovery.replacing];
    // The note stays only if a request may have had an effect.
    let mayBeUnderWay = noted?.id === lost.id;
    if (!mayBeUnderWay || lost.isLearner !== noted?.isLearner) await recovery.noteReplacing(lost);
    const others = members.filter(({ id }) => id !== lost.id);
    const [refusals, failures]: [string[], string[]] = [[], []];
    try {
      for (const { peerUrls } of others) {
        try {
          // A request that gets no response may have had an effect, so none goes to a member that is known to be down.
          await viewOf(peers, peerUrls, viewTimeoutMs);
          const wasUnderWay: boolean = mayBeUnderWay;
          mayBeUnderWay = true;
          const refusal = await peers.replace(peerUrls, lost, quorumTimeoutMs);
          if (!refusal) return { reason: `member ${hexId(lost.id)} was replaced by ${hexId(successorOf(lost).id)}` };
          mayBeUnderWay = wasUnderWay;
          if (!refusal.isFinal) return refusal;
          refusals.push(refusal.reason);
        } catch (error) {
          failures.push(problemIn(error));
        }
      }
      const reason = [...new Set([...failures, ...refusals])].join('; ');
      // A member that is down may be the only one that would agree.
      return failures.length > 0 && refusals.length === 0 ? { reason } : { reason, isFinal: failures.length === 0 };
    } finally {
      if (!mayBeUnderWay) await recovery.noteReplacing(undefined);
    }
  }
}

function isEmpty({ log, database }: Findings): boolean {
  return log === 'none' && database === 'none';
}

function failure(problem: string | undefined, reason: string): FatalMemberError {
  return new FatalMemberError(
    `${problem}. This member cannot replace itself: ${reason}. If a quorum of other members runs, run "quoratectl ` +
      'member replace NAME" and start it with an empty data directory. Otherwise use "quoratectl snapshot restore"',
  );
}

import { assert, pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { ClusterMember } from '@quorate/snapshot';
import { hasWal } from '@quorate/wal';
import { hasRun, isMarkedForPromotion, successorOf } from '../../state/cluster/successor.ts';
import { problemIn } from '../../state/database-damage.ts';
import { FatalMemberError } from '../../state/member-error.ts';
import type { MemberDirectory } from '../boot-log.ts';
import type { BootOptions } from '../boot-options.ts';
import type { DataLayout } from '../data-layout.ts';
import type { Findings, Found } from '../decide.ts';
import type { RecoveryState } from '../recovery-state.ts';
import { bootstrapOf, ownUrlsIn, urlsOf, viewOf } from './bootstrap.ts';
import type { ClusterView, InitialCluster, Joiner, MarkerFile, MemberBootstrap } from './joiner.ts';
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

const noQuorumAdvice =
  'mount its disk if that is missing, and start the others; only if a majority has lost its data for good, restore a ' +
  'backup, or use --force-new-cluster on an intact member, which loses the writes that it lacks';

type Place = Pick<BootOptions, 'clock' | 'disk' | 'logger' | 'forceNewCluster'> &
  MemberDirectory & { readonly joiner: Joiner };

/** What the other members say about this one. */
interface Report extends Pick<Findings, 'peers'> {
  readonly detail?: string | false;
  readonly view?: ClusterView | undefined;
  readonly self?: ClusterMember | undefined;
  /** An empty directory whose disk may be missing. */
  readonly unmounted?: string | undefined;
}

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
  readonly #options: Place;
  readonly #joiner: Joiner;
  readonly #layout: DataLayout;
  readonly #recovery: RecoveryState;
  readonly #initial: InitialCluster;
  readonly #isLogApart: boolean;
  #marker: MarkerFile | undefined;
  /** When the others first put off its replacement. */
  #deferredMs: number | undefined;
  #isKnownToHaveRun = false;
  #report: Report = { peers: 'unasked' };
  #bootstrapped: MemberBootstrap | undefined;
  #told = { reason: '', atMs: 0 };

  constructor(place: Place, initial: InitialCluster) {
    this.#options = place;
    this.#joiner = place.joiner;
    this.#layout = place.layout;
    this.#recovery = place.recovery;
    this.#initial = initial;
    this.#isLogApart = place.layout.walDirectory !== `${place.layout.memberDirectory}/wal`;
  }

  /** What the new log is created with. */
  get identity(): MemberBootstrap {
    const [{ founding }, { view, self }] = [this.#initial, this.#report];
    if (this.#bootstrapped) return this.#bootstrapped;
    if (founding && (!self || self.id === founding.memberId)) return founding;
    assert(view !== undefined, 'a member joins only a cluster that it has seen');
    return { ...view, state: 'existing', memberId: self?.id ?? 0n };
  }

  async bootstrap(): Promise<Partial<Found>> {
    await this.#readMarker();
    this.#bootstrapped = await bootstrapOf(this.#joiner, this.#initial, this.#layout.walDirectory);
    const isFounding = this.#bootstrapped.state === 'new' && !this.#options.forceNewCluster;
    return { peers: isFounding ? 'founding' : 'unused', past: this.#marker ? 'has-run' : 'none' };
  }

  async ask(found: Found): Promise<Partial<Found>> {
    await this.#readMarker();
    const { replacing } = this.#recovery;
    this.#report = await this.#ask(isEmpty(found) && !replacing);
    const { peers, self, unmounted } = this.#report;
    const isOfAnother = peers === 'added' && (this.#marker?.memberId ?? self?.id) !== self?.id;
    const past = replacing ? 'replacing' : this.#marker && !isOfAnother ? 'has-run' : 'none';
    return { peers, past, mount: unmounted ? 'unproven' : 'present' };
  }

  async #readMarker(): Promise<void> {
    const markers = await Promise.all(this.#layout.roots.map((root) => this.#joiner.mounts.findWitness(root)));
    this.#marker = markers.find(Boolean);
  }

  wait(found: Found, reason: string): Promise<Partial<Found>> {
    return this.#pause(found, this.explain(found, reason));
  }

  async replace(found: Found): Promise<Partial<Found>> {
    const { view, self = this.#recovery.replacing } = this.#report;
    assert(view !== undefined && self !== undefined, 'a quorum has said which member this is');
    const isWorn = !isEmpty(found) && (await countSelfReplacements(this.#options, this.#layout)) >= setAsideMax;
    const { reason, isFinal } = isWorn
      ? {
          reason: `its files were set aside ${setAsideMax} times before; check the disk, and then delete member.damaged-*`,
          isFinal: true,
        }
      : await this.#replace(self, view);
    this.#report = { peers: 'refused', view, detail: reason };
    if (isFinal) return { peers: 'refused' };
    // After a request that may have had an effect, the next round shows what has become of it.
    const nowMs = this.#options.clock.monotonicMs();
    this.#deferredMs = isFinal === false && found.peers === 'used' ? (this.#deferredMs ?? nowMs) : undefined;
    return nowMs - (this.#deferredMs ?? nowMs) >= patienceMs ? { peers: 'deferred' } : this.#pause(found, reason);
  }

  /** Why the member stops; undefined if that has nothing to do with the other members. */
  refusal(found: Found, reason: string): FatalMemberError | undefined {
    if (!this.#bootstrapped) return failure(found.problem, this.explain(found, reason));
    return isEmpty(found)
      ? failure(`there is no log in ${this.#layout.walDirectory}`, this.#hint ?? reason)
      : undefined;
  }

  get #hint(): string | undefined {
    const path = this.#marker?.path;
    return path && `it has run here before, and founds a new cluster only if you delete ${path}`;
  }

  explain(found: Found, reason: string): string {
    const { view, detail, unmounted } = this.#report;
    const noMount = unmounted && `nothing shows that the disk for ${unmounted} is mounted; mount it, if there is one`;
    const wouldFound = !view && isEmpty(found) && this.#initial.founding;
    const marker = found.peers === 'added' && this.#marker;
    const mayJoin = marker && `${marker.path} says that it has run here; delete it if that was before \`member add\``;
    return [reason, detail, noMount, wouldFound && this.#hint, mayJoin].filter(Boolean).join('; ');
  }

  async #pause({ problem }: Found, reason: string): Promise<Partial<Found>> {
    const { clock } = this.#options;
    if (reason !== this.#told.reason || clock.monotonicMs() - this.#told.atMs >= reminderMs) {
      this.#told = { reason, atMs: clock.monotonicMs() };
      const advice = this.#report.view && this.#report.peers !== 'added' ? {} : { 'what-to-do': noQuorumAdvice };
      this.#joiner.logger.warn('this member has no usable data, and waits', { reason, error: problem, ...advice });
    }
    await this.rest();
    return { peers: 'unasked' };
  }

  rest(): Promise<void> {
    return pause(this.#options.clock, roundMs);
  }

  /** `isUnused`: nothing in its directories says that the member has run before. */
  async #ask(isUnused: boolean): Promise<Report> {
    const isBlank = isUnused && !this.#marker;
    const joiner = this.#joiner;
    const { peers } = joiner;
    const { ownUrls: given, otherUrls } = urlsOf(joiner.name, this.#initial);
    // The flags of the first member of a cluster that grew name nobody else.
    const known = [...otherUrls, ...(this.#marker?.otherUrls ?? [])];
    const others = [...new Map(known.map((urls) => [`${urls}`, urls])).values()];
    const mayFound = isBlank && this.#initial.founding !== undefined;
    if (others.length === 0) return { peers: mayFound ? 'founding' : 'unknown' };
    joiner.onFounding(mayFound && !this.#isKnownToHaveRun);
    const answers = await Promise.all(others.map((urls) => peers.view(urls, viewTimeoutMs).catch(() => undefined)));
    const views = answers.filter((answer) => typeof answer === 'object');
    const own = await ownUrlsIn(views, given, others, peers);
    const selfIn = (view?: ClusterView) =>
      view?.members.find(({ peerUrls }) => peerUrls.some((url) => own.includes(url)));
    const selves = views.map(selfIn);
    this.#isKnownToHaveRun = selves.some((self) => self && hasRun(self));
    if (this.#isKnownToHaveRun) joiner.onFounding(false);
    // A first start may be needed for the quorum, so none can confirm it. Instead all others must agree, because any
    // one of them may be the only one that knows better.
    const isExpected = selves.every((self) => self && !hasRun(self) && !isMarkedForPromotion(self.id));
    if (isBlank && isExpected && !answers.includes(undefined) && (views[0] || mayFound)) {
      return { peers: 'founding', view: views[0], self: selves[0] };
    }
    // After a restore or `--force-new-cluster`, the marker may name members of the old cluster. They have no say.
    const added = views.find((view) => isUnused && isAdded(selfIn(view), views));
    const listed = added?.members.flatMap((each) => (each === selfIn(added) ? [] : [each.peerUrls]));
    const confirm = (urls: readonly string[]) =>
      peers.catchUp(urls, quorumTimeoutMs).then(() => viewOf(peers, urls, viewTimeoutMs));
    const running = listed ?? others.filter((_, at) => typeof answers[at] === 'object');
    const silent = others.filter((_, at) => answers[at] === undefined).join(', ');
    const id = selfIn(added)?.id;
    const byQuorum = () => Promise.any(running.map(confirm)).catch(() => undefined);
    const byAll = async () => (added && (await this.#allExpect(id, running)) ? added : undefined);
    // If it has started here under this id, a quorum knows best whether it has run, and nobody may be missing.
    const view =
      this.#marker?.memberId === id
        ? ((await byQuorum()) ?? (silent ? undefined : await byAll()))
        : ((await byAll()) ?? (await byQuorum()));
    const noResponse = silent && `no response from ${silent}`;
    if (!view) return { peers: added ? 'added' : 'no-quorum', view: added, self: selfIn(added), detail: noResponse };
    const [self, noted] = [selfIn(view), this.#recovery.replacing];
    // Damaged files may be those of the very member that seems not to have run, unless the note rules that out.
    const unused = noted && successorOf(noted).id === self?.id ? 'successor' : 'unused';
    const detail = !self && `the cluster has no member with the peer URLs ${own.join(',')}`;
    const unmounted = await this.#unmounted();
    return { peers: !self ? 'unlisted' : hasRun(self) ? 'used' : unused, view, self, detail, unmounted };
  }

  /** Whether all of these list the id as unused. */
  async #allExpect(id: bigint | undefined, others: MarkerFile['otherUrls']): Promise<boolean> {
    const expects = async (urls: readonly string[]) =>
      (await viewOf(this.#joiner.peers, urls, viewTimeoutMs)).members.some((each) => each.id === id && !hasRun(each));
    return (await Promise.all(others.map((urls) => expects(urls).catch(() => false)))).every(Boolean);
  }

  /** A directory without a trace of this member may be the mount point of a disk that is missing. */
  async #unmounted(): Promise<string | undefined> {
    const [{ disk }, { mounts }] = [this.#options, this.#joiner];
    const { dataDirectory, walDirectory, databasePath } = this.#layout;
    const hasLog = await hasWal(disk, walDirectory);
    const hasData = (await this.#exists(databasePath)) || this.#recovery.replacing || (hasLog && !this.#isLogApart);
    if (!hasData && !(await mounts.isMounted(dataDirectory))) return dataDirectory;
    return this.#isLogApart && !hasLog && !(await mounts.isMounted(walDirectory)) ? walDirectory : undefined;
  }

  /** All that return ask in the same order, so that one member takes their requests one at a time. */
  async #replace(lost: ClusterMember, { members }: ClusterView): Promise<{ reason: string; isFinal?: boolean }> {
    const { peers } = this.#joiner;
    const noted = this.#recovery.replacing;
    // The note stays only if a request may have had an effect.
    let mayBeUnderWay = noted?.id === lost.id;
    if (!mayBeUnderWay || lost.isLearner !== noted?.isLearner) await this.#recovery.noteReplacing(lost);
    const others = members.filter(({ id }) => id !== lost.id);
    const [refusals, failures]: [string[], string[]] = [[], []];
    try {
      for (const { peerUrls } of others) {
        try {
          // A request that gets no answer may have had an effect, so none goes to a member that is known to be down.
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
      return failures.length === 0
        ? { reason, isFinal: true }
        : refusals.length > 0
          ? { reason, isFinal: false }
          : { reason };
    } finally {
      if (!mayBeUnderWay) await this.#recovery.noteReplacing(undefined);
    }
  }

  async #exists(path: string): Promise<boolean> {
    return (await this.#options.disk.kind(path)) !== undefined;
  }
}

/** Whether `member add` has listed this member, and no view has seen it run. Founders and successors have a name. */
function isAdded(self: ClusterMember | undefined, views: readonly ClusterView[]): boolean {
  if (self?.name !== '' || isMarkedForPromotion(self.id)) return false;
  return !views.some(({ members }) => members.some((each) => each.id === self.id && hasRun(each)));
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

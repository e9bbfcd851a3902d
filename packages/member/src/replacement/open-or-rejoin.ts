import { pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { ClusterMember } from '@quorate/snapshot';
import { WalError, type WalErrorCode } from '@quorate/wal';
import { dataLayout } from '../boot/data-layout.ts';
import { FatalMemberError, IncompleteLogError } from '../member-error.ts';
import type { MemberBootstrap } from '../member-options.ts';
import { LostFiles, setAsideMax } from './lost-files.ts';
import type { ClusterView, InitialSettings, RejoinOptions, Witness } from './rejoin-options.ts';
import { hasRun, isMarkedForPromotion, successorOf } from './successor.ts';

/** Pause between two rounds of questions to the other members, in milliseconds. */
const roundMs = 500;

/** How often to say again why the member is still waiting, in milliseconds. */
const reminderMs = 10_000;

const damagedLogCodes: readonly WalErrorCode[] = ['corrupt', 'not-found', 'snapshot-not-found', 'snapshot-mismatch'];

/**
 * Opens a member under `--auto-replace`. `open` gets undefined if the member has a log, and otherwise its identity.
 * A member that has lost its log has forgotten its votes and what it acknowledged, so it comes back under a new id:
 *
 * 1. It learns from a quorum which member has its peer URLs.
 * 2. It writes that member into the note `replacing`, and asks the others to replace it. If they refuse, it removes
 *    the note: a removal that follows is an operator's, and must not be undone.
 * 3. It sets aside what is left of its files, and creates a log as the successor.
 * 4. It removes the note, before it sends its first message.
 *
 * After a crash it starts over, and each step finds out whether it was done. It waits for as long as the others are no
 * quorum, and rejects with a FatalMemberError if an operator has to decide.
 */
export async function openOrRejoin<Opened>(
  options: RejoinOptions,
  open: (bootstrap: MemberBootstrap | undefined) => Promise<Opened>,
): Promise<Opened> {
  const files = new LostFiles(options.disk, dataLayout(options.dataDirectory, options.walDirectory));
  let damage: string | undefined;
  let opened: Opened | undefined;
  if (await files.hasLog()) {
    try {
      opened = await open(undefined);
    } catch (error) {
      if (!isLogDamage(error)) throw error;
      damage = error.message;
    }
  } else if (await files.hasDatabase()) damage = `there is a database in ${options.dataDirectory}, but no log`;
  opened ??= await open(await new Rejoin(options, files, await options.initialSettings(), damage).findIdentity());
  await files.removeNote();
  return opened;
}

function isLogDamage(error: unknown): error is Error {
  return error instanceof IncompleteLogError || (error instanceof WalError && damagedLogCodes.includes(error.code));
}

/** What a round of questions ends with: the member's identity, or what it is waiting for. */
type Outcome = MemberBootstrap | string;

class Rejoin {
  readonly #options: RejoinOptions;
  readonly #files: LostFiles;
  #settings: InitialSettings;
  /** What is wrong with the member's files; undefined if it has none. */
  readonly #damage: string | undefined;
  #note: ClusterMember | undefined;
  /** Whether a request for the member in the note may have had an effect. Only then does the note stay on disk. */
  #mayBeUnderWay = false;
  #witness: Witness | undefined;

  constructor(options: RejoinOptions, files: LostFiles, settings: InitialSettings, damage: string | undefined) {
    this.#options = options;
    this.#files = files;
    this.#settings = settings;
    this.#damage = damage;
  }

  async findIdentity(): Promise<MemberBootstrap> {
    const { clock, logger } = this.#options;
    this.#note = await this.#files.readNote();
    this.#mayBeUnderWay = this.#note !== undefined;
    this.#witness = await this.#options.findWitness?.();
    // The flags of the first member of a cluster that grew name nobody else.
    const known = [...this.#settings.otherUrls, ...(this.#witness?.otherUrls ?? [])];
    this.#settings = { ...this.#settings, otherUrls: [...new Map(known.map((urls) => [`${urls}`, urls])).values()] };
    if (this.#settings.otherUrls.length === 0 && !(this.#isBlank && this.#settings.founding)) {
      throw this.#failure(`--initial-cluster names no other member${this.#foundingAdvice}`);
    }
    this.#options.onFounding(this.#isBlank && this.#settings.founding !== undefined);
    for (let told = { reason: '', atMs: 0 }; ; await pause(clock, roundMs)) {
      const outcome = await this.#round();
      if (typeof outcome !== 'string') return outcome;
      if (outcome === told.reason && clock.monotonicMs() - told.atMs < reminderMs) continue;
      told = { reason: outcome, atMs: clock.monotonicMs() };
      logger.warn('this member has no usable data, and waits', { reason: outcome, error: this.#damage });
    }
  }

  /** Whether nothing on its disk says that the member has run before. */
  get #isBlank(): boolean {
    return this.#damage === undefined && this.#note === undefined && this.#witness === undefined;
  }

  get #foundingAdvice(): string {
    if (!this.#witness || this.#damage !== undefined || !this.#settings.founding) return '';
    return `; it has run here before, and founds a new cluster only if you delete ${this.#witness.path}`;
  }

  async #round(): Promise<Outcome> {
    const { peers } = this.#options;
    const { otherUrls, founding } = this.#settings;
    const answers = await Promise.all(otherUrls.map((urls) => peers.view(urls).catch(() => undefined)));
    const views = answers.filter((answer) => typeof answer === 'object');
    // A first start may be needed for the quorum, so none can confirm it. Instead all others must agree, because any
    // one of them may be the only one that knows better.
    if (this.#isBlank && answers.every((answer) => answer === 'founding' || this.#expectsFirstStart(answer))) {
      const identity = views[0] ? this.#identityIn(views[0]) : founding;
      if (identity) return identity;
    }
    const answering = otherUrls.filter((_, at) => typeof answers[at] === 'object');
    const view = await Promise.any(answering.map((urls) => peers.confirmedView(urls))).catch(() => undefined);
    if (view) return this.#follow(view);
    this.#options.onFounding(this.#isBlank && founding !== undefined && !views.some((each) => this.#hasRunIn(each)));
    const silent = otherUrls.filter((_, at) => answers[at] === undefined).join(', ');
    return `the other members are not a quorum${silent && `; no response from ${silent}`}${this.#foundingAdvice}`;
  }

  #selfIn({ members }: ClusterView): ClusterMember | undefined {
    return members.find(({ peerUrls }) => peerUrls.some((url) => this.#settings.ownUrls.includes(url)));
  }

  #hasRunIn(view: ClusterView): boolean {
    const self = this.#selfIn(view);
    return self !== undefined && hasRun(self);
  }

  #expectsFirstStart(view: ClusterView | undefined): boolean {
    const self = view && this.#selfIn(view);
    return self !== undefined && !hasRun(self) && !isMarkedForPromotion(self.id);
  }

  #identityIn(view: ClusterView): MemberBootstrap {
    const { founding } = this.#settings;
    const memberId = this.#selfIn(view)?.id ?? 0n;
    return founding?.memberId === memberId ? founding : { state: 'existing', memberId, ...view };
  }

  /** Takes the next step that the confirmed view calls for. */
  async #follow(view: ClusterView): Promise<Outcome> {
    const self = this.#selfIn(view);
    // Damaged files may be those of the very member that seems not to have run, unless the note rules that out.
    const isUnused = this.#damage === undefined || (this.#note && successorOf(this.#note).id === self?.id);
    if (self && !hasRun(self) && isUnused) {
      if (this.#damage !== undefined) {
        const paths = await this.#files.setAside();
        this.#options.logger.warn('set the damaged files aside', { paths, error: this.#damage });
      }
      return this.#identityIn(view);
    }
    this.#options.onFounding(false);
    const lost = self ?? (this.#mayBeUnderWay ? this.#note : undefined);
    if (!lost) throw this.#failure(`the cluster has no member with the peer URLs ${this.#settings.ownUrls.join(',')}`);
    await this.#requireDisks();
    if (lost.id !== this.#note?.id) this.#mayBeUnderWay = false;
    if (!this.#mayBeUnderWay || lost.isLearner !== this.#note?.isLearner) await this.#files.writeNote(lost);
    this.#note = lost;
    try {
      return await this.#askToReplace(lost, view);
    } finally {
      if (!this.#mayBeUnderWay) await this.#files.removeNote();
    }
  }

  async #requireDisks(): Promise<void> {
    for (const directory of await this.#files.emptyDirectories()) {
      if (await this.#options.isMounted(directory)) continue;
      throw this.#failure(`nothing shows that the disk for ${directory} is mounted; mount it, if there is one`);
    }
    if (this.#damage !== undefined && !(await this.#files.canSetAside())) {
      throw this.#failure(`its files were set aside ${setAsideMax} times before; check the disk`);
    }
  }

  /** All that return ask in the same order, so that one member takes their requests one at a time. */
  async #askToReplace(lost: ClusterMember, { members }: ClusterView): Promise<string> {
    const refusals: string[] = [];
    const others = members.filter(({ id }) => id !== lost.id);
    let failure = '';
    for (const { peerUrls } of others) {
      try {
        // A request that gets no answer may have had an effect, so none goes to a member that is known to be down.
        if ((await this.#options.peers.view(peerUrls)) === 'founding') continue;
        const wasUnderWay = this.#mayBeUnderWay;
        this.#mayBeUnderWay = true;
        const refusal = await this.#options.peers.replace(peerUrls, lost);
        if (refusal) this.#mayBeUnderWay = wasUnderWay;
        if (!refusal) return `member ${hexId(lost.id)} was replaced by ${hexId(successorOf(lost).id)}`;
        if (!refusal.isFinal) return refusal.reason;
        refusals.push(refusal.reason);
      } catch (error) {
        failure = error instanceof Error ? error.message : String(error);
      }
    }
    if (refusals.length < others.length) return [failure, ...new Set(refusals)].join('; ');
    throw this.#failure([...new Set(refusals)].join('; '));
  }

  #failure(reason: string): FatalMemberError {
    return new FatalMemberError(
      `${this.#damage ?? `there is no data in ${this.#options.dataDirectory}`}. This member cannot replace itself: ` +
        `${reason}. To replace it, run "quoratectl member replace NAME" and start it with an empty data directory`,
    );
  }
}

import { type Clock, type Logger, Periodic, type Random } from '@quorate/ports';
import { BackupError } from '../backup-error.ts';
import { type Catalog, readOutlines } from '../catalog/catalog.ts';
import { type Expired, expired, isEmpty, removeExpired } from '../catalog/expired.ts';
import { memberTagOf, type Timeline, tagDigits } from '../catalog/names.ts';
import { newestBranchesOf } from '../catalog/plan.ts';
import { type Compression, zstd } from '../object/compression.ts';
import type { EncryptionKey } from '../object/encryption-key.ts';
import { lastMsOf, type Stamps } from '../object/segment.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { Audit, type Coverage, coverageOf, endedBytesOf } from './audit.ts';
import type { BackupStatus } from './backup-status.ts';
import { BaseBackups } from './base-backups.ts';
import { beginShipping, shippingFromHead, shippingFromNow } from './begin-shipping.ts';
import { Job } from './job.ts';
import { KnownTarget } from './known-target.ts';
import { RivalWatch } from './rival-watch.ts';
import { SavedPoint } from './saved-point.ts';
import type { Shipping } from './shipping.ts';
import { OutvotedError, Suspects } from './suspects.ts';
import { type AskOthers, type TargetReport, TargetSharing } from './target-sharing.ts';
import { TimeMarks } from './time-marks.ts';
import type { BackupCondition, WriterContext } from './writer-context.ts';
import { type MemoryOptions, WriterMemory } from './writer-memory.ts';
import { nextState, type RestartReason, restartReasons, type WriterEvent, type WriterState } from './writer-state.ts';

/** How often the writer polls for work, in milliseconds. It is also how exactly a time can be restored. */
const tickMs = 1000;
/** How long the other members keep changes at hand that the leader may not have stored, because one may take over. */
const takeoverMsMax = 5 * 60_000;
/** A member that stops still flushes this long after it has led, because the next leader may be stopping too. */
const handedOverMsMax = 10_000;
/** How long a writer that begins waits for the listing, before it goes by the head of the timeline, in milliseconds. */
const listingMsMax = 1000;
/** How often it tries again, in about a minute, while only a silent member could say whose a timeline is. */
const beginAttemptsMax = 5;
/** Such a member keeps a rival from being recorded until the newest timeline is this old, in milliseconds. */
const silenceMsMax = 10 * 60_000;

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;

export interface BackupWriterOptions {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Says what to do about a problem, for the log. */
  readonly adviceOf?: (condition: BackupCondition) => string;
  /** Whether this member is the one that writes. Of a cluster's members, it is the leader. */
  readonly isResponsible: () => boolean;
  /** How far back the cluster can be restored, in milliseconds. Default: 30 days. */
  readonly keepMs?: number;
  /** While the cluster's backups take more bytes than this, the oldest go before `keepMs` is over. Default: none. */
  readonly sizeBytesMax?: number | undefined;
  /** Longest time between two base backups, in milliseconds. Default: one day. */
  readonly copyEveryMs?: number;
  readonly key?: EncryptionKey | undefined;
  readonly compression?: Compression;
  /** Where this runs. A restore shows it, so that the operator can tell a clone from its original. */
  readonly host?: string | undefined;
  /**
   * Where to remember that the target had backups. With it, a folder whose disk is not mounted gets no new ones, and an
   * emptied bucket is reported. A second file beside it keeps across a restart for how long changes have waited.
   */
  readonly memory?: MemoryOptions;
  /** Calls `report` at the other members. With it, the target gets a note about those that do not share it. */
  readonly askOthers?: AskOthers;
}

/**
 * Keeps a cluster's backups up to date. Shipping changes, taking base backups and expiring are jobs of their own. So is
 * the audit, which lists the target for the other two. A failure is retried, and never concerns the member.
 *
 * `timelines.md` in this package has the invariants, and why the jobs keep them.
 */
export class BackupWriter {
  readonly #options: BackupWriterOptions;
  readonly #context: WriterContext;
  readonly #known: KnownTarget | undefined;
  readonly #bases: BaseBackups;
  readonly #saved: SavedPoint;
  readonly #suspects: Suspects;
  readonly #rivals: RivalWatch;
  readonly #sharing: TargetSharing;
  readonly #limits: { readonly keepMs: number; readonly sizeBytesMax: number };
  readonly #jobs: Readonly<Record<'ship' | 'base' | 'confirm' | 'audit' | 'expiry' | 'suspects', Job>>;
  #ticks: Periodic | undefined;
  #isFlushing = false;
  #state: WriterState = { is: 'following', left: undefined };
  /** What the last listing found to remove. */
  #expired: Expired | undefined;
  /** By the monotonic clock: up to when everything was known to be restorable, and when this member last led. */
  #coveredMs: number | undefined;
  #responsibleMs = Number.NEGATIVE_INFINITY;
  /** When the last attempt at a base backup began, by the writers' running time. */
  #baseBegunRunMs = 0;
  #endedBytes = 0;
  #restarts = 0;
  #evictions = 0;

  constructor(options: BackupWriterOptions) {
    const { source, target, clock, random, logger, key, compression = zstd, memory } = options;
    const { copyEveryMs: everyMs = dayMs, keepMs = 30 * dayMs, sizeBytesMax = Number.POSITIVE_INFINITY } = options;
    const digits = Buffer.from(random.bytes(4)).toString('hex');
    const tag = source.memberId === undefined ? digits.slice(0, tagDigits) : memberTagOf(source.memberId);
    this.#options = options;
    const { host, isResponsible, adviceOf } = options;
    const adviceFor = (condition: BackupCondition) => (adviceOf ? { 'what-to-do': adviceOf(condition) } : {});
    const writer = `${tag}${digits.slice(tagDigits)}`;
    const remembered = new WriterMemory(memory, `${source.clusterId} ${target.url}`, logger);
    const own = { tag, host, writer, begunBases: new Set<string>(), memory: remembered, marks: new TimeMarks(clock) };
    const format = { compression, random, key };
    this.#context = { source, target, clock, logger, adviceFor, isResponsible, format, ...own };
    remembered.startAt(Math.max(source.step ?? 0, source.syncedStep ?? 0));
    this.#known = memory && new KnownTarget(memory, this.#context);
    this.#saved = new SavedPoint(this.#context);
    this.#suspects = new Suspects(this.#context);
    this.#rivals = new RivalWatch(this.#context);
    this.#sharing = new TargetSharing(this.#context, options.askOthers);
    this.#limits = { keepMs, sizeBytesMax };
    this.#bases = new BaseBackups(this.#context, { everyMs, ...this.#limits });
    const job = (name: string, pauseMsMin: number, pauseMsMax: number) =>
      new Job({ name, pauseMsMin, pauseMsMax, clock, logger, adviceFor, targetUrl: target.url });
    this.#jobs = {
      ship: job('shipping changes', 2000, minuteMs),
      base: job('base backup', 4000, 5 * minuteMs),
      confirm: job('confirming the base backup', 4000, 5 * minuteMs),
      audit: job('listing', 2000, minuteMs),
      expiry: job('expiry', 10_000, 15 * minuteMs),
      suspects: job('marking suspect backups', 2000, minuteMs),
    };
  }

  get status(): Required<BackupStatus> {
    const { shipping, coverage } = this.#audit ?? {};
    const jobs = Object.values(this.#jobs);
    const ages = [this.#missingMs(), this.#rivals.ageMs, this.#sharing.ageMs].filter((ms) => ms !== undefined);
    const missingMs = ages.length === 0 ? undefined : Math.max(...ages);
    const mark = coverage?.isComplete ? shipping?.tail.mark : undefined;
    return {
      isWriting: shipping !== undefined,
      savedMs: mark === undefined ? coverage?.restorable?.atMs : lastMsOf(mark),
      savedRevision: (coverage?.isComplete ? shipping?.position : coverage?.restorable?.to)?.revision,
      copiedMs: coverage?.confirmedMs,
      missingMs: missingMs ?? 0,
      unsavedSinceMs: missingMs === undefined ? undefined : this.#options.clock.wallMs() - missingMs,
      failures: jobs.reduce((sum, { failures }) => sum + failures, 0),
      restarts: this.#restarts,
      sizeBytes: coverage?.sizeBytes ?? 0,
      endedBytes: shipping === undefined ? 0 : this.#endedBytes,
      abandonedBytes: this.#rivals.abandonedBytes,
      rivalTimelines: this.#rivals.count,
      unsharedMembers: this.#sharing.unshared,
      evictions: this.#evictions,
      problem: jobs.find(({ problem }) => problem !== undefined)?.problem,
    };
  }

  /** Whether a base backup is being taken. */
  get isCopying(): boolean {
    return this.#jobs.base.running !== undefined;
  }

  /** The entries of the log with which the cluster's last segments end, as far as this member knows. */
  get stamps(): Stamps {
    return this.#context.memory.value.stamps ?? {};
  }

  /** Tells another member whether this one sees its target. */
  report(probe: string): Promise<TargetReport> {
    return this.#sharing.report(probe);
  }

  start(): void {
    this.#ticks = new Periodic(this.#options.clock);
    this.#ticks.every(tickMs, () => this.#tick());
  }

  /**
   * Stores everything that the source has, with a base backup if it needs one. Call it before `stop`, once the source
   * takes no more writes. Resolves with whether that succeeded within `limitMs`; with true if another member writes.
   */
  async flush(limitMs: number): Promise<boolean> {
    const { clock, logger, target, isResponsible } = this.#options;
    const hasLed = isResponsible() || clock.monotonicMs() - this.#responsibleMs <= handedOverMsMax;
    this.#pollSuspects();
    if (!hasLed && this.#suspects.pending.length === 0) return true;
    this.#isFlushing = true;
    const limit = Promise.withResolvers<boolean>();
    const timer = clock.setTimer(limitMs, () => limit.resolve(false));
    const work = hasLed ? this.#flush() : this.#jobs.suspects.run(() => this.#suspects.store()).then(() => true);
    const isDone = (await Promise.race([work, limit.promise])) || !hasLed;
    if (isDone) await Promise.race([this.#audit?.shipping.announced(), limit.promise]);
    timer.cancel();
    this.#isFlushing = false;
    const problem = this.status.problem ?? `it takes longer than ${limitMs / 1000} s`;
    if (!isDone) logger.warn('the last changes are not backed up', { 'backup-to': target.url, problem });
    return isDone;
  }

  /** Ends the work. What is under way is abandoned; the next writer continues from what is stored. */
  stop(): void {
    this.#ticks?.stop();
    this.#pollSuspects();
    for (const job of Object.values(this.#jobs)) job.stop();
  }

  get #audit(): Audit | undefined {
    return this.#state.is === 'shipping' ? this.#state.audit : undefined;
  }

  #step(event: WriterEvent): void {
    this.#state = nextState(this.#state, event);
  }

  /** Does nothing if `audit` has ended already. */
  #restart(audit: Audit | undefined, reason: RestartReason, newest?: Timeline): void {
    if (audit === undefined || audit !== this.#audit) return;
    this.#step({ is: 'restart', reason, newest });
    // The next start finds out whether these two need another timeline, and reports that.
    if (reason !== 'diverged' && reason !== 'suspect') this.#reportRestart(reason, audit.shipping.position.revision);
  }

  #missingMs(): number | undefined {
    const { clock, marks } = this.#context;
    const [audit, nowMs] = [this.#audit, clock.monotonicMs()];
    if (!this.#options.isResponsible()) return this.#saved.lateMs;
    const unshippedMs = audit && marks.firstSeenAfter(audit.shipping.position);
    if (audit?.isCovered) {
      return unshippedMs === undefined ? undefined : Math.max(nowMs - unshippedMs, audit.shipping.inheritedAgeMs);
    }
    // If damage has left no recovery point, everything from the damaged object on is missing.
    const restorableRunMs = audit?.coverage.restorable?.runMs ?? audit?.coverage.damagedRunMs;
    const restorableAgeMs = restorableRunMs === undefined ? 0 : (audit?.shipping.runMs ?? 0) - restorableRunMs;
    const sinceMs = Math.min(unshippedMs ?? nowMs, this.#coveredMs ?? nowMs, this.#saved.unsavedSinceMs ?? nowMs);
    return Math.max(restorableAgeMs, nowMs - sinceMs);
  }

  #tick(): void {
    const { source, marks, clock } = this.#context;
    marks.note(source);
    if (this.#isFlushing) return;
    this.#pollSuspects();
    this.#saved.tick();
    const [jobs, audit, nowMs] = [this.#jobs, this.#audit, clock.monotonicMs()];
    this.#sharing.tick(audit?.isCovered === true && this.#options.isResponsible());
    if (jobs.suspects.isReady && this.#suspects.pending.length > 0)
      void jobs.suspects.run(() => this.#suspects.store());
    // Sources keep the last record that is stored. It shows the next writer that its data continues the timeline.
    if (!this.#options.isResponsible()) {
      if (this.#state.is !== 'following') this.#step({ is: 'deposed' });
      [this.#expired, this.#coveredMs] = [undefined, undefined];
      const shipped = Math.min(this.#saved.shippedRevision, source.revision);
      source.release?.(Math.max(marks.forgetOlderThan(nowMs - takeoverMsMax), shipped) - 1);
      this.#rivals.forget();
      this.#known?.learn();
      this.#saved.follow();
      for (const job of [jobs.ship, jobs.base, jobs.confirm, jobs.audit, jobs.expiry]) job.forgetProblem();
      return;
    }
    if (this.#state.is === 'following') this.#step({ is: 'elected' });
    this.#responsibleMs = nowMs;
    const missingMs = this.#missingMs();
    if (audit?.isCovered || this.#coveredMs === undefined) this.#coveredMs = nowMs - (missingMs ?? 0);
    const restorable = audit?.isCovered ? audit.shipping.position : audit?.coverage.restorable?.to;
    if (audit !== undefined) this.#saved.set(restorable, missingMs === undefined ? undefined : nowMs - missingMs);
    if (jobs.ship.isReady && (audit?.shipping.isDue ?? true)) void jobs.ship.run(() => this.#ship());
    if (audit === undefined) return;
    source.release?.(audit.shipping.position.revision - 1);
    if (jobs.audit.isReady && audit.isDue) void jobs.audit.run(() => audit.run());
    if (jobs.base.isReady) void this.#takeBaseIfDue();
    if (!audit.coverage.base?.isUnconfirmed) jobs.confirm.forgetProblem();
    else if (jobs.confirm.isReady && !jobs.base.running) void jobs.confirm.run(() => this.#confirm(audit));
    if (jobs.expiry.isReady && this.#expired !== undefined) void jobs.expiry.run(() => this.#expire());
    if (audit.coverage.isListed) this.#rivals.surveyIfDue(audit.shipping, !!(jobs.ship.problem ?? jobs.base.problem));
  }

  /** The writer begins again, and finds out then whether its timeline is affected. */
  #pollSuspects(): void {
    if (!this.#suspects.poll() || !this.#options.isResponsible()) return;
    this.#restart(this.#audit, 'suspect');
    this.#bases.wanted = 'the data of a member differs';
  }

  async #flush(): Promise<boolean> {
    const { ship, base } = this.#jobs;
    if (this.#state.is === 'following') this.#step({ is: 'elected' });
    await ship.running;
    await ship.run(() => this.#ship());
    // It has found that it must begin again.
    if (this.#state.is === 'starting' && ship.problem === undefined) await ship.run(() => this.#ship());
    if (ship.problem !== undefined) return false;
    const audit = this.#audit;
    if (audit?.coverage.isListed === false && !audit.isCovered) await this.#jobs.audit.run(() => audit.run());
    if (!this.#audit?.isCovered) await base.running;
    if (!this.#audit?.isCovered) await this.#takeBaseIfDue();
    return this.#audit?.isCovered ?? false;
  }

  async #ship(): Promise<void> {
    const hadFailed = this.#jobs.ship.problem !== undefined;
    while (this.#isFlushing || this.#options.isResponsible()) {
      if (this.#state.is === 'starting') await this.#begin();
      const audit = this.#audit;
      if (audit === undefined) return;
      // The next leader may go by the head, and must not be green before it has seen the rivals.
      const result = await audit.shipping.ship(() => audit.isCovered && this.#rivals.count === 0);
      if (result === 'current' || audit !== this.#audit) break;
      if (result === 'behind') continue;
      const next = result === 'lost' ? await shippingFromNow(this.#context, audit.shipping) : undefined;
      if (audit !== this.#audit) break;
      this.#restart(audit, result);
      if (next === undefined) return;
      this.#use(next, { ...audit.coverage, isComplete: false, shippedBytes: 0 });
    }
    if (hadFailed) this.#jobs.base.wake();
    if (this.#jobs.base.isReady && !this.#isFlushing) void this.#takeBaseIfDue();
  }

  async #begin(): Promise<void> {
    const [{ source, target, clock }, { left }] = [this.#context, this.#state];
    await this.#suspects.store();
    await this.#suspects.requireCleared();
    const abandoned = new AbortController();
    const listing = readOutlines(target, source.clusterId, clock, abandoned.signal);
    const slow = Promise.withResolvers<undefined>();
    const timer = clock.setTimer(listingMsMax, () => slow.resolve(undefined));
    const quick = await Promise.race([listing, slow.promise]).finally(() => timer.cancel());
    const resumed = quick ? undefined : await shippingFromHead(this.#context, left).catch(() => undefined);
    if (resumed !== undefined) {
      abandoned.abort();
      const { shipping, isCovered: isComplete } = resumed;
      return this.#use(shipping, { ...coverageOf([], shipping), isListed: false, isComplete });
    }
    const catalogs = await listing;
    if (await this.#known?.check(catalogs)) this.#reportRestart('emptied');
    const mayWait = this.#jobs.ship.consecutiveFailures < beginAttemptsMax;
    const { shipping, reason } = await beginShipping(this.#context, catalogs, left, mayWait);
    if (reason !== undefined) this.#reportRestart(reason);
    // Only the audit records them, because it tells them from a former leader's timeline.
    this.#rivals.onListed(catalogs, shipping);
    const own = catalogs.find(({ timeline }) => timeline.id === shipping.timeline.id);
    // Only the audit reads the segments beside the branch.
    const unread = own && newestBranchesOf(own).strays.length > 0 ? { isListed: false, isInDoubt: true } : {};
    return this.#use(shipping, { ...coverageOf(catalogs, shipping), ...unread });
  }

  #use(shipping: Shipping, coverage: Coverage): void {
    // It was deposed while it started.
    if (this.#state.is === 'following') return;
    const [{ memory, clock }, { left }] = [this.#context, this.#state];
    const audit: Audit = new Audit(this.#context, shipping, coverage, left, (catalogs, finding, isPending) => {
      if (audit !== this.#audit) return;
      if (finding === 'damaged') this.#reportRestart(finding);
      else if (finding !== undefined) this.#restart(audit, finding, catalogs[0]?.timeline);
      const others = catalogs.filter(({ timeline }) => timeline.id !== shipping.timeline.id);
      this.#endedBytes = endedBytesOf(others, clock.wallMs());
      if (audit.isCovered) memory.update({ timelineId: shipping.timeline.id });
      if (audit !== this.#audit) return;
      const rivals = this.#rivals.onListed(catalogs, shipping);
      this.#findExpired(catalogs, shipping, rivals);
      // A record is final. Until something expires, the overlap itself makes a restore ask.
      const waits = isPending && this.#expired === undefined && (this.#rivals.ageMs ?? 0) < silenceMsMax;
      if (!waits) this.#recordRivals(catalogs, shipping, rivals);
    });
    this.#step({ is: 'begun', audit });
  }

  /** That an earlier timeline was written beside this one shows only until the first objects of this one expire. */
  #recordRivals(catalogs: readonly Catalog[], shipping: Shipping, rivals: readonly Catalog[]): void {
    const at = catalogs.findIndex(({ timeline, copies }) => timeline.id === shipping.timeline.id && copies.length > 0);
    if (at >= 0)
      shipping.addRivals(rivals.filter((each) => catalogs.indexOf(each) > at).map(({ timeline }) => timeline.id));
  }

  #reportRestart(reason: keyof typeof restartReasons, savedRevision?: number): void {
    const { logger, target } = this.#context;
    if (reason !== 'replaced' && reason !== 'chosen') this.#restarts++;
    const saved = savedRevision === undefined ? {} : { 'saved-revision': savedRevision };
    logger.warn(restartReasons[reason], { 'backup-to': target.url, ...saved });
  }

  async #takeBaseIfDue(): Promise<void> {
    const [audit, { target }] = [this.#audit, this.#context];
    const reason = audit?.shipping.hasStored && this.#bases.reasonFor(audit.shipping, audit.coverage);
    // An attempt may fail after its base backup has arrived.
    if (audit?.isCovered && (audit.coverage.base?.runMs ?? 0) >= this.#baseBegunRunMs) this.#jobs.base.forgetProblem();
    if (!reason) return;
    await this.#jobs.base.run(async () => {
      this.#baseBegunRunMs = audit.shipping.runMs;
      // A folder that has lost its disk since the last segment must get nothing.
      if (target.mayBeUnmounted) await this.#known?.check(await audit.list());
      const name = await this.#unlessOutvoted(this.#bases.take(audit.shipping, audit.coverage, reason));
      // Shipping may have begun again meanwhile.
      const catalogs = await (this.#audit ?? audit).list();
      const isListed = catalogs.some(({ copies }) => copies.findLast(({ parts }) => parts.includes(name)));
      if (!isListed)
        throw new BackupError('target', `${target.url} accepted a base backup, but does not list all of it`);
      await this.#known?.remember();
    });
  }

  async #confirm(audit: Audit): Promise<void> {
    if (await this.#unlessOutvoted(this.#bases.confirm(audit.shipping, audit.coverage))) await audit.list();
  }

  #unlessOutvoted<Result>(work: Promise<Result>): Promise<Result> {
    return work.catch((error) => {
      if (!(error instanceof OutvotedError)) throw error;
      this.#suspects.addSelf();
      this.#restart(this.#audit, 'suspect');
      throw error;
    });
  }

  #findExpired(catalogs: readonly Catalog[], shipping: Shipping, rivals: readonly Catalog[]): void {
    const now = { timelineId: shipping.timeline.id, runMs: shipping.runMs, wallMs: this.#options.clock.wallMs() };
    const isInProgress = (name: string) => this.#bases.isInProgress(name);
    const found = expired(catalogs, { ...now, ...this.#limits, isInProgress, ownSegments: shipping.stored, rivals });
    this.#expired = isEmpty(found) && this.#jobs.expiry.problem === undefined ? undefined : found;
  }

  async #expire(): Promise<void> {
    const { target, logger } = this.#context;
    const found = this.#expired;
    this.#expired = undefined;
    if (found === undefined || isEmpty(found)) return;
    await removeExpired(target, found);
    // They may have failed because the target was full.
    for (const job of [this.#jobs.ship, this.#jobs.base]) job.wake();
    if (!found.isShortened) return;
    this.#evictions++;
    const fields = { 'backup-to': target.url };
    logger.warn('the backups have reached their size limit, so the oldest were removed early', fields);
  }
}

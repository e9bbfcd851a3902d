import type { Clock, Logger, Random, Timer } from '@quorate/ports';
import { BackupError } from '../backup-error.ts';
import { readCatalogs } from '../catalog/catalog.ts';
import { expired } from '../catalog/expired.ts';
import { type Compression, zstd } from '../piece/compression.ts';
import type { EncryptionKey } from '../piece/encryption-key.ts';
import type { PieceFormat } from '../piece/piece.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { KnownPlace, type KnownPlaceOptions } from './known-place.ts';
import { Marks } from './marks.ts';
import { saveCopy } from './save-copy.ts';
import { Session } from './session.ts';

/** How often the writer looks what is to be done, in milliseconds. It is also how exactly a time can be restored. */
const lookEveryMs = 1000;
/** How long changes wait for others before they are stored. With the time that storing takes, stays below 10 s. */
const saveAfterMs = 6000;
/** How long the other members keep changes at hand that the leader may not have stored, because one may take over. */
const takeoverMsMax = 5 * 60_000;
/** Without changes, a piece says so as often as this. */
const idleMsMax = 30_000;
/** How often the other members look whether a bucket has backups, until they have seen some. Each look costs money. */
const askBucketEveryMs = 10_000;
/** A member warns if it has seen none for this long. */
const unseenMsMax = 600_000;
/** Pauses after a failure: the first, and the longest. */
const retryMsMin = 2000;
const retryMsMax = 60_000;

const dayMs = 24 * 3600_000;

/** Why a writer starts again, for the log. */
const restartReasons = {
  lost: 'changes were compacted before they were backed up, so the backups begin anew',
  replaced: 'the place for backups no longer has the last one, so it is looked through again',
  unrelated: 'the last backup does not lead to the present data, so the backups begin anew',
  emptied: 'the place had backups of this cluster and has none any more, so the backups begin anew',
} as const;

const keyAdvice =
  'name the key file that these backups were made with (--backup-key-file, or --key-file of backup run); a new key needs a new folder or prefix';

export interface BackupWriterOptions {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Whether this member is the one that writes. Of a cluster's members, it is the leader. */
  readonly isResponsible: () => boolean;
  /** How far back the cluster can be restored, in milliseconds. Default: 30 days. */
  readonly keepMs?: number;
  /** Time between two copies of the whole database, in milliseconds. Default: one day. */
  readonly copyEveryMs?: number;
  readonly key?: EncryptionKey | undefined;
  readonly compression?: Compression;
  /**
   * Where to remember that the place had backups. With it, a folder whose disk is not mounted gets no new ones, and an
   * emptied bucket is reported.
   */
  readonly memory?: KnownPlaceOptions;
}

/** For status and metrics. */
export interface BackupStatus {
  /** Whether this member writes the backups. */
  readonly isWriting: boolean;
  /** Milliseconds since the Unix epoch up to which everything is stored; undefined before the first piece. */
  readonly savedMs: number | undefined;
  readonly savedRevision: number | undefined;
  /** When the last copy of the whole database was begun. */
  readonly copiedMs: number | undefined;
  /** When the oldest change was made that is not stored yet; undefined if there is none or another member writes. */
  readonly unsavedSinceMs: number | undefined;
  readonly failures: number;
  /** How often backups began anew because the earlier ones, or changes that they lacked, were gone. */
  readonly restarts: number;
  /** Why the last attempt failed; undefined if it succeeded. */
  readonly problem: string | undefined;
}

/** Keeps a cluster's backups up to date. A failure is retried, and never concerns the member. */
export class BackupWriter {
  readonly #options: BackupWriterOptions;
  readonly #format: PieceFormat;
  readonly #writer: string;
  readonly #marks = new Marks();
  readonly #place: KnownPlace | undefined;
  #askAtMs = 0;
  #warnAtMs: number;
  #timer: Timer | undefined;
  #session: Session | undefined;
  /** Whether the newest history in the target cannot be continued. */
  #beginsAnew = false;
  /** The work under way: storing changes, and storing a copy beside it. */
  #saving: Promise<void> | undefined;
  #copying: Promise<void> | undefined;
  #copiedMs: number | undefined;
  #failures = 0;
  #restarts = 0;
  #problem: string | undefined;
  #retry = { atMs: 0, pauseMs: retryMsMin };

  constructor(options: BackupWriterOptions) {
    const { random, key, compression = zstd, memory, source, target } = options;
    this.#options = options;
    this.#format = { compression, random, key };
    this.#writer = Buffer.from(random.bytes(4)).toString('hex');
    this.#place = memory && new KnownPlace(memory, target, source.clusterId);
    this.#warnAtMs = options.clock.monotonicMs() + unseenMsMax;
  }

  get status(): BackupStatus {
    const session = this.#session;
    const firstMs = this.#options.isResponsible() ? this.#marks.firstAfterMs(session?.after ?? 0) : undefined;
    return {
      isWriting: session !== undefined,
      savedMs: session?.savedMs,
      savedRevision: session?.after,
      unsavedSinceMs: session?.pendingSinceMs ?? firstMs,
      copiedMs: this.#copiedMs,
      failures: this.#failures,
      restarts: this.#restarts,
      problem: this.#problem,
    };
  }

  start(): void {
    this.#timer = this.#options.clock.setTimer(lookEveryMs, () => {
      this.start();
      this.#look();
    });
  }

  /** Ends the work. What is under way is abandoned; the next writer continues from what is stored. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #look(): void {
    const { clock, logger, source, isResponsible } = this.#options;
    const nowMs = clock.wallMs();
    this.#marks.note(source, nowMs);
    if (!isResponsible()) {
      this.#session = undefined;
      const old = this.#marks.newestBefore(nowMs - takeoverMsMax);
      this.#marks.forget(old);
      source.release?.(old);
      void this.#learnPlace().catch((error) => logger.debug('it is not known whether there are backups', { error }));
      return;
    }
    // The last one shows the next writer that its data continues what is stored, even if it was compacted.
    if (this.#session !== undefined) source.release?.(this.#session.after - 1);
    if (this.#saving === undefined && clock.monotonicMs() >= this.#retry.atMs && this.#isDue(nowMs)) {
      this.#saving = this.#attempt(() => this.#save()).finally(() => {
        this.#saving = undefined;
      });
    }
  }

  #isDue(nowMs: number): boolean {
    const session = this.#session;
    if (session === undefined || session.pendingSinceMs !== undefined) return true;
    if (this.#options.source.isPieceFull?.(session.after)) return true;
    const waitingSinceMs = this.#marks.firstAfterMs(session.after);
    return (waitingSinceMs ?? Number.POSITIVE_INFINITY) <= nowMs - saveAfterMs || session.savedMs <= nowMs - idleMsMax;
  }

  async #save(): Promise<void> {
    const { clock, source, target, copyEveryMs = dayMs } = this.#options;
    if (this.#session === undefined) {
      const found = await readCatalogs(target, source.clusterId);
      if (await this.#place?.check(found)) this.#reportRestart('emptied');
      const catalogs = this.#beginsAnew ? [] : found;
      const options = { ...this.#options, format: this.#format, marks: this.#marks, writer: this.#writer };
      this.#session = await Session.begin(options, catalogs);
      this.#beginsAnew = false;
      const { id } = this.#session.history;
      const [newest] = catalogs;
      if (newest !== undefined && newest.history.id !== id) this.#reportRestart('unrelated');
      this.#copiedMs = catalogs.find(({ history }) => history.id === id)?.copies.at(-1)?.atMs;
    }
    const session = this.#session;
    for (let result = await session.save(); result !== 'current'; result = await session.save()) {
      if (result === 'behind') continue;
      this.#reportRestart(result, session.after);
      this.#session = undefined;
      this.#beginsAnew = result === 'lost';
      return;
    }
    const nowMs = clock.wallMs();
    if (this.#copying === undefined && (this.#copiedMs ?? 0) <= nowMs - copyEveryMs) this.#beginCopy(session, nowMs);
  }

  #reportRestart(reason: keyof typeof restartReasons, savedRevision?: number): void {
    const { logger, target } = this.#options;
    if (reason !== 'replaced') this.#restarts++;
    const saved = savedRevision === undefined ? {} : { 'saved-revision': savedRevision };
    logger.warn(restartReasons[reason], { 'backup-to': target.url, ...saved });
  }

  #beginCopy(session: Session, nowMs: number): void {
    this.#copying = this.#attempt(async () => {
      const { clock, logger, source, target, keepMs = 30 * dayMs } = this.#options;
      const startedMs = clock.monotonicMs();
      const { sizeBytes } = await saveCopy(
        { source, target, format: this.#format },
        session.history,
        this.#writer,
        nowMs,
      );
      this.#copiedMs = nowMs;
      await this.#place?.remember();
      const tookMs = Math.round(clock.monotonicMs() - startedMs);
      logger.info('backed up the whole database', {
        'backup-to': target.url,
        'size-bytes': sizeBytes,
        'took-ms': tookMs,
      });
      await target.remove(expired(await readCatalogs(target, source.clusterId), clock.wallMs(), keepMs));
    }).finally(() => {
      this.#copying = undefined;
    });
  }

  /** A member that does not write learns that the place has backups, in case that it takes over without its disk. */
  async #learnPlace(): Promise<void> {
    const { clock, logger, source, target } = this.#options;
    const place = this.#place;
    const nowMs = clock.monotonicMs();
    if (place === undefined || (await place.isKnown())) return;
    if (nowMs >= this.#warnAtMs) {
      this.#warnAtMs = Number.POSITIVE_INFINITY;
      logger.warn('this member sees no backups of its cluster', {
        'backup-to': target.url,
        'what-to-do': 'give all members the same place, which all of them can reach',
      });
    }
    if (nowMs < this.#askAtMs) return;
    // A place that does not respond is asked only once.
    this.#askAtMs = Number.POSITIVE_INFINITY;
    try {
      await place.check(await readCatalogs(target, source.clusterId));
    } finally {
      this.#askAtMs = target.mayBeUnmounted ? nowMs : nowMs + askBucketEveryMs;
    }
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    const { clock, logger, target } = this.#options;
    try {
      await work();
      if (this.#problem !== undefined) logger.info('backups work again', { 'backup-to': target.url });
      this.#problem = undefined;
      this.#retry = { atMs: 0, pauseMs: retryMsMin };
    } catch (error) {
      if (this.#timer === undefined) return;
      this.#failures++;
      const problem = error instanceof Error ? error.message : String(error);
      const advice = error instanceof BackupError && error.code === 'key' ? { 'what-to-do': keyAdvice } : {};
      if (problem !== this.#problem) {
        logger.warn('a backup failed and will be retried', { 'backup-to': target.url, error, ...advice });
      }
      this.#problem = problem;
      const { pauseMs } = this.#retry;
      this.#retry = { atMs: clock.monotonicMs() + pauseMs, pauseMs: Math.min(2 * pauseMs, retryMsMax) };
    }
  }
}

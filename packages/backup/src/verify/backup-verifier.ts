import { DiskError, Periodic } from '@quorate/ports';
import { findOwnTimeline } from '../ancestry/own-timeline.ts';
import { BackupError } from '../backup-error.ts';
import { type Catalog, readOutlines } from '../catalog/catalog.ts';
import { zstd } from '../object/compression.ts';
import { QuietTimes } from './quiet-times.ts';
import { type BackupVerifierOptions, restoreAndCompare } from './restore-and-compare.ts';

const hourMs = 3600_000;
/** How often the verifier polls whether a check is due. */
const pollMsMax = 60_000;
/** How often it asks the target whether another member has made the check. */
const askEveryMs = hourMs;
/** A due check waits this long for a quiet time. */
const patienceMsMax = 6 * hourMs;
/** Pause after a check that failed again. */
const retryMs = hourMs;
/** Pause after the first failure, in which a new base backup may repair it. */
const repairMs = 10 * 60_000;
/** How often it asks the target while it has a problem, so that `backup verify` ends that soon. */
const askAgainMs = 10_000;
/** A target that fails says nothing about the backups in it. It counts as a problem only after this long. */
const outageMsMax = hourMs;

export interface VerifierStatus {
  /** When the cluster's backups were last restored and equal to it; undefined if never. */
  readonly verifiedMs: number | undefined;
  readonly verifiedRevision: number | undefined;
  /** The time since then in milliseconds. A step of the wall clock does not change it. */
  readonly ageMs?: number | undefined;
  /** Checks of this member that failed. */
  readonly failures: number;
  /** Why the last one failed; undefined if it succeeded. A short outage of the target does not count. */
  readonly problem: string | undefined;
}

/**
 * Restores a cluster's newest backup from time to time and compares it with the running member, at a quiet time if
 * there is one soon. The result is stored beside the backups, so that all members know it.
 */
export class BackupVerifier {
  readonly #options: BackupVerifierOptions;
  readonly #quietTimes = new QuietTimes();
  #polls: Periodic | undefined;
  #askedMs = Number.NEGATIVE_INFINITY;
  #notBeforeMs = 0;
  #isChecking = false;
  /** Since when the target has kept the checks from an outcome. */
  #outageSinceMs: number | undefined;
  #dueSinceMs: number | undefined;
  /** When the last check was made, by the monotonic clock. */
  #verifiedAtMs: number | undefined;
  #status: VerifierStatus = { verifiedMs: undefined, verifiedRevision: undefined, failures: 0, problem: undefined };

  constructor(options: BackupVerifierOptions) {
    this.#options = options;
  }

  get status(): VerifierStatus {
    const ageMs = this.#verifiedAtMs === undefined ? undefined : this.#ageMs;
    return { ...this.#status, ageMs };
  }

  /** Whether a backup is being restored and compared. */
  get isChecking(): boolean {
    return this.#isChecking;
  }

  start(): void {
    const { clock, everyMs } = this.#options;
    this.#polls = new Periodic(clock);
    this.#polls.every(Math.min(pollMsMax, everyMs), () => this.#poll());
    this.#polls.every(askAgainMs, () => this.#status.problem && !this.#isChecking && this.#ask().catch(() => {}));
  }

  /** Ends the work. A check under way is abandoned. */
  stop(): void {
    this.#polls?.stop();
  }

  get #ageMs(): number {
    return this.#options.clock.monotonicMs() - (this.#verifiedAtMs ?? Number.NEGATIVE_INFINITY);
  }

  async #poll(): Promise<void> {
    const { clock, logger, store, everyMs, isResponsible } = this.#options;
    const nowMs = clock.monotonicMs();
    this.#quietTimes.note(nowMs, store.revision);
    if (nowMs - this.#askedMs >= Math.min(askEveryMs, everyMs)) {
      await this.#ask().catch((error) => logger.debug('the last check of the backups is not known', { error }));
    }
    if (this.#ageMs < everyMs) {
      [this.#dueSinceMs, this.#outageSinceMs] = [undefined, undefined];
      return;
    }
    this.#dueSinceMs ??= nowMs;
    const isRetry = this.#status.problem !== undefined || this.#outageSinceMs !== undefined;
    const waits = !isRetry && !this.#quietTimes.isQuiet && nowMs - this.#dueSinceMs < patienceMsMax;
    if (waits || nowMs < this.#notBeforeMs || !isResponsible()) return;
    await this.#check();
  }

  /** Reads the last check, which may be another member's. Returns the cluster's timeline, if it has one. */
  async #ask(): Promise<Catalog | undefined> {
    const { target, clusterId, clock, source, key, compression = zstd } = this.#options;
    this.#askedMs = clock.monotonicMs();
    const catalogs = await readOutlines(target, clusterId, clock);
    const format = { key, compression };
    const own =
      source === undefined ? catalogs[0] : (await findOwnTimeline(catalogs, { source, target, format }))?.catalog;
    const last = own?.checks.at(-1);
    // A check that seems to be in the future says nothing about when it was made.
    const ageMs = clock.wallMs() - (last?.atMs ?? Number.POSITIVE_INFINITY);
    if (last !== undefined && last.atMs !== this.#status.verifiedMs && ageMs > -pollMsMax) {
      this.#verifiedAtMs = clock.monotonicMs() - Math.max(0, ageMs);
      this.#status = { ...this.#status, verifiedMs: last.atMs, verifiedRevision: last.revision, problem: undefined };
    }
    return own;
  }

  async #check(): Promise<void> {
    const { target, clock, logger, everyMs, folder } = this.#options;
    const [startedMs, isStopped] = [clock.monotonicMs(), () => this.#polls?.isStopped === true];
    let isListed = false;
    try {
      const own = await this.#ask();
      isListed = true;
      if (own === undefined || own.copies.length + own.damaged.length === 0) {
        // The first base backup is still to come, or else somebody has removed them all.
        if (this.#status.verifiedMs === undefined && startedMs - (this.#dueSinceMs ?? 0) < retryMs) return;
        throw new BackupError('unreachable', 'the target has no complete base backup of this cluster');
      }
      // Another member may have made it meanwhile.
      if (this.#ageMs < everyMs) return;
      this.#isChecking = true;
      const { revision, atMs } = await restoreAndCompare(this.#options, own.timeline, isStopped);
      this.#verifiedAtMs = clock.monotonicMs();
      this.#status = { ...this.#status, verifiedMs: atMs, verifiedRevision: revision, problem: undefined };
      const fields = { 'backup-to': target.url, revision, 'took-ms': Math.round(clock.monotonicMs() - startedMs) };
      logger.info('restored the backup and found it equal to the cluster', fields);
    } catch (error) {
      if (isStopped()) return;
      // A folder fails with the errors of a disk, as the member's own disk does.
      const isOfFolder = error instanceof DiskError && !error.path.startsWith(folder);
      const isOutage = error instanceof BackupError ? error.code === 'target' : !isListed || isOfFolder;
      const nowMs = clock.monotonicMs();
      this.#outageSinceMs = isOutage ? (this.#outageSinceMs ?? nowMs) : undefined;
      // Listing again costs little, and restoring again a lot.
      const pauseMs = isOutage && !isListed ? 0 : this.#status.problem === undefined ? repairMs : retryMs;
      this.#notBeforeMs = nowMs + Math.min(pauseMs, everyMs);
      const counts = nowMs - (this.#outageSinceMs ?? Number.NEGATIVE_INFINITY) >= outageMsMax;
      const text = error instanceof Error ? error.message : String(error);
      const problem = counts ? text : this.#status.problem;
      this.#status = { ...this.#status, failures: this.#status.failures + 1, problem };
      logger.warn('the backup could not be verified', { 'backup-to': target.url, error });
    } finally {
      this.#isChecking = false;
    }
  }
}

import { unsharedWith } from '../catalog/catalog.ts';
import { headName, probePrefix, unsharedNoteName } from '../catalog/names.ts';
import type { WriterContext } from './writer-context.ts';

/**
 * How often the other members are asked whether they have restarted, in milliseconds. That costs the target nothing.
 */
const askEveryMs = 5000;
/** A mount may change without a restart, so the probe is repeated after this many milliseconds. */
const probeEveryMs = 600_000;
/** The probes that a member looks for at once. More would only queue up before a target that hangs. */
const lookupsMax = 8;

/** What a member tells the others about its target. */
export interface TargetReport {
  /** The id of its writer, which is new after each start. */
  readonly writer: string;
  /** Whether its target has the probe; undefined if none was named, or it cannot tell. */
  readonly hasProbe?: boolean | undefined;
}

/** The reports of all other members by their ids; undefined for one that is silent or takes no backups. */
export type AskOthers = (probe: string) => Promise<ReadonlyMap<string, TargetReport | undefined>>;

/**
 * Finds the members that do not see this member's target. When one of them leads, the backups go on in its own, and
 * nothing here would show it: this member may be gone by then. So its timeline gets a note beforehand, which keeps a
 * restore from taking the end for the newest state.
 *
 * A probe is an empty object with a new name. Neither a copy of the folder nor the cache of NFS can know that name.
 */
export class TargetSharing {
  /** The members that the notes in this member's timeline name. */
  unshared: readonly string[] = [];
  readonly #context: WriterContext;
  readonly #askOthers: AskOthers | undefined;
  /** By the monotonic clock. */
  #sinceMs = 0;
  #askAtMs = 0;
  /** The timeline and the processes that the last complete probe was for, and when it is due again. */
  #probed: { readonly subject: string; readonly dueMs: number } | undefined;
  #probes = 0;
  #lookups = 0;

  constructor(context: WriterContext, askOthers: AskOthers | undefined) {
    this.#context = context;
    this.#askOthers = askOthers;
  }

  /** For how long there have been such notes, in milliseconds; undefined if there are none. */
  get ageMs(): number | undefined {
    return this.unshared.length === 0 ? undefined : Math.max(1, this.#context.clock.monotonicMs() - this.#sinceMs);
  }

  /** Responds to another member. `probe` may be anything. */
  async report(probe: string): Promise<TargetReport> {
    const { source, target, writer } = this.#context;
    if (!/^[\da-f-]{1,64}$/.test(probe) || this.#lookups >= lookupsMax) return { writer };
    this.#lookups++;
    const hasProbe = await target.has(probePrefix(source.clusterId) + probe).catch(() => undefined);
    this.#lookups--;
    return { writer, hasProbe };
  }

  /** Call it regularly. Only a writer whose timeline `isCurrent` removes notes. */
  tick(isCurrent: boolean): void {
    const { clock, logger, memory } = this.#context;
    const { timelineId } = memory.value;
    if (this.#askOthers === undefined || timelineId === undefined || clock.monotonicMs() < this.#askAtMs) return;
    // A target that does not respond is asked only once.
    this.#askAtMs = Number.POSITIVE_INFINITY;
    void this.#check(this.#askOthers, timelineId, isCurrent)
      .catch((error) => logger.debug('it is not known whether all members share the backup target', { error }))
      .then(() => {
        this.#askAtMs = clock.monotonicMs() + askEveryMs;
      });
  }

  async #check(askOthers: AskOthers, id: string, isCurrent: boolean): Promise<void> {
    const { source, target, clock } = this.#context;
    const others = await askOthers('');
    const responding = [...others].flatMap(([memberId, report]) => (report ? [{ memberId, ...report }] : []));
    const subject = JSON.stringify([id, isCurrent, [...others]]);
    if (this.unshared.length === 0 && subject === this.#probed?.subject && clock.monotonicMs() < this.#probed.dueMs)
      return;
    const timeline = { clusterId: source.clusterId, id };
    // A folder whose disk is not mounted must get nothing.
    if (!(await target.has(headName(timeline)))) return this.#set([]);
    const reports = responding.length === 0 ? others : await this.#probe(askOthers);
    const notes = (await target.list(unsharedNoteName(timeline))).map(({ name }) => name);
    const unshared = new Set(unsharedWith({ timeline, notes }));
    for (const [memberId, report] of reports) {
      if (report?.hasProbe !== false || unshared.has(memberId)) continue;
      await target.put(unsharedNoteName(timeline, memberId), new Uint8Array(0));
      unshared.add(memberId);
    }
    for (const memberId of isCurrent ? unshared : []) {
      if (reports.has(memberId) && reports.get(memberId)?.hasProbe !== true) continue;
      await target.remove([unsharedNoteName(timeline, memberId)]);
      unshared.delete(memberId);
    }
    this.#set([...unshared]);
    if (responding.some(({ memberId }) => reports.get(memberId)?.hasProbe === undefined)) return;
    const pauseMs = responding.length === 0 ? Number.POSITIVE_INFINITY : probeEveryMs;
    this.#probed = { subject, dueMs: clock.monotonicMs() + pauseMs };
  }

  async #probe(askOthers: AskOthers): ReturnType<AskOthers> {
    const { source, target, writer } = this.#context;
    const [prefix, probe] = [probePrefix(source.clusterId), `${source.memberId}-${writer}-${++this.#probes}`];
    // A crash or a failed request may have left one.
    const left = (await target.list(`${prefix}${source.memberId}-`)).map(({ name }) => name);
    await target.put(prefix + probe, new Uint8Array(0));
    const reports = await askOthers(probe);
    await target.remove([...left, prefix + probe]);
    return reports;
  }

  #set(unshared: readonly string[]): void {
    const { clock, logger, target } = this.#context;
    if (this.unshared.length === 0) this.#sinceMs = clock.monotonicMs();
    if (unshared.some((memberId) => !this.unshared.includes(memberId))) {
      logger.warn('other members do not see the backup target of this one, so a restore needs --point', {
        'backup-to': target.url,
        members: unshared.join(),
        ...this.#context.adviceFor('backup-failing/unshared'),
      });
    }
    this.unshared = unshared;
  }
}

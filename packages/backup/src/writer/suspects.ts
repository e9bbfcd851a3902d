import { BackupError } from '../backup-error.ts';
import { readOutlines, writersOf } from '../catalog/catalog.ts';
import { memberTagOf, shortIdOf, suspectNoteName } from '../catalog/names.ts';
import type { WriterContext } from './writer-context.ts';

/** A majority of the members has other keys than the source. */
export class OutvotedError extends BackupError {
  constructor(revision: number) {
    super(
      'different',
      `at revision ${revision} a majority has other keys than the member that is backed up, so its data is not stored: replace that member, and if it leads, move the leadership first`,
    );
  }
}

/** Follows which members turn out to differ from the others, and leaves notes in their timelines. */
export class Suspects {
  readonly #context: WriterContext;
  #reported: readonly string[] = [];
  /** Whether a majority must confirm this member's keys before it writes again. */
  #isInDoubt = false;

  constructor(context: WriterContext) {
    this.#context = context;
  }

  /** The tags of those that the target has no note about yet. */
  get pending(): readonly string[] {
    return this.#context.memory.value.suspects ?? [];
  }

  /** Asks the source, and returns whether it names a member that it did not name before. */
  poll(): boolean {
    const { source } = this.#context;
    const reported = source.suspects?.() ?? [];
    const fresh = reported.filter((id) => !this.#reported.includes(id));
    this.#reported = reported;
    for (const id of fresh) this.#add(memberTagOf(id));
    return fresh.length > 0;
  }

  addSelf(): void {
    this.#add(this.#context.tag);
  }

  /** Leaves a note in each timeline that one of them has written to. Whoever writes it then begins another one. */
  async store(): Promise<void> {
    const { source, target, clock, logger, memory } = this.#context;
    await memory.settled;
    const tags = this.pending;
    if (tags.length === 0) return;
    const catalogs = await readOutlines(target, source.clusterId, clock);
    for (const catalog of catalogs) {
      const writers = [...writersOf(catalog)];
      for (const tag of tags.filter((each) => writers.some((writer) => writer.startsWith(each)))) {
        const name = suspectNoteName(catalog.timeline, tag);
        if (catalog.notes.includes(name)) continue;
        await target.put(name, new Uint8Array(0));
        logger.warn('a member whose data differs has written backups, which are marked as suspect', {
          'backup-to': target.url,
          timeline: shortIdOf(catalog.timeline),
        });
      }
    }
    memory.update({ suspects: this.pending.filter((tag) => !tags.includes(tag)) });
  }

  /** Rejects if this member was suspected, and no majority has its keys. */
  async requireCleared(): Promise<void> {
    const { source } = this.#context;
    const { revision } = source;
    if (this.#isInDoubt && (await source.confirm?.(revision)) === false) throw new OutvotedError(revision);
    this.#isInDoubt = false;
  }

  #add(tag: string): void {
    this.#isInDoubt ||= tag === this.#context.tag;
    this.#context.memory.update({ suspects: [...new Set([...this.pending, tag])] });
  }
}

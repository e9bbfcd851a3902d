import { createHash } from 'node:crypto';
import type { Disk } from '@quorate/ports';
import type { LogEnd } from '@quorate/protocol/conventions';
import { hexId, parseHexId } from '@quorate/protocol/conventions';
import { readFile } from '@quorate/snapshot/files';
import type { BootedMember } from '../../boot/open-state.ts';
import { originOf } from '../../boot/settle-origin.ts';
import { isBehind } from './voting-rule.ts';

/**
 * By member, the last entry that is known to be committed and synced to its log. Such an entry never leaves a log, so
 * a position stays true for ever, and can be passed on.
 */
export type Positions = ReadonlyMap<bigint, LogEnd>;

/**
 * The positions of the other members, kept in `member/positions`: a line of text and its SHA-256. The file is not
 * synced. An older or unreadable one only tells less.
 */
export class SeenPositions {
  readonly #disk: Disk;
  readonly #booted: BootedMember;
  readonly #path: string;
  readonly #seen = new Map<bigint, LogEnd>();
  #isSaved = true;
  #written: Promise<void> = Promise.resolve();

  constructor(disk: Disk, booted: BootedMember) {
    this.#disk = disk;
    this.#booted = booted;
    this.#path = `${booted.layout.memberDirectory}/positions`;
  }

  /** Positions mean nothing in another cluster, nor after a restore or a forced start. */
  get #history(): string {
    const { clusterId, fingerprint = '' } = this.#booted.log;
    return `${hexId(clusterId)}-${originOf(this.#booted).id ?? hashOf(fingerprint).slice(0, 16)}`;
  }

  /** Reads the file. A new log voids it, since the same snapshot may have been restored again. */
  async load(): Promise<void> {
    const disk = this.#disk;
    if ((await disk.kind(this.#path)) !== 'file') return;
    if (this.#booted.recovery.log.isNew) {
      await disk.remove(this.#path);
      return disk.syncDirectory(this.#booted.layout.memberDirectory);
    }
    const bytes = await readFile(disk, this.#path).catch(() => undefined);
    const [text = '', hash] = new TextDecoder().decode(bytes).split('\n');
    if (hash === hashOf(text)) for (const [id, position] of this.parse(text) ?? []) this.note(id, position);
    this.#isSaved = true;
  }

  of(id: bigint): LogEnd | undefined {
    return this.#seen.get(id);
  }

  note(id: bigint, position: LogEnd): void {
    const { log, state } = this.#booted;
    const known = this.#seen.get(id);
    if (id === log.memberId || !state.membership.get(id) || (known && !isBehind(known, position))) return;
    this.#seen.set(id, position);
    this.#isSaved = false;
  }

  /** `history=…&ID=TERM-INDEX&…`, with this member's own position if one is given. */
  text(own?: LogEnd): string {
    const { log, state } = this.#booted;
    const all = [...this.#seen].filter(([id]) => !state.membership.isRemoved(id));
    if (own) all.push([log.memberId, own]);
    const pairs = all.map(([id, { logTerm, index }]) => `&${hexId(id)}=${logTerm}-${index}`);
    return `history=${this.#history}${pairs.join('')}`;
  }

  /** Undefined unless the text is about this member's history. With a new log, it cannot tell. */
  parse(text: string | undefined): Positions | undefined {
    const fields = new URLSearchParams(text);
    if (fields.get('history') !== this.#history || this.#booted.recovery.log.isNew) return undefined;
    const positions = new Map<bigint, LogEnd>();
    for (const [name, value] of fields) {
      const [id, [, logTerm, index] = []] = [parseHexId(name), /^(\d{1,16})-(\d{1,16})$/.exec(value) ?? undefined];
      if (id !== undefined && index !== undefined)
        positions.set(id, { logTerm: Number(logTerm), index: Number(index) });
    }
    return positions;
  }

  /** Writes the file if anything has changed. After a failure, the next call tries again. */
  save(): Promise<void> {
    this.#written = this.#written.then(async () => {
      if (this.#isSaved) return;
      this.#isSaved = true;
      await this.#write(this.text()).catch(() => {
        this.#isSaved = false;
      });
    });
    return this.#written;
  }

  /** In place: some file systems sync a file that was truncated or renamed over another. */
  async #write(text: string): Promise<void> {
    const file = await this.#disk.open(this.#path, 'create');
    await file.write(new TextEncoder().encode(`${text}\n${hashOf(text)}\n`), 0).finally(() => file.close());
  }
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

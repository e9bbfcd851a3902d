import type { Clock, Disk } from '@quorate/ports';
import { repairsMaxDefault } from '@quorate/protocol/internal';
import { readFile, writeDurably } from '@quorate/snapshot/internal';
import type { DataLayout } from '../boot/data-layout.ts';

const windowMs = 24 * 3_600_000;

interface Repair {
  readonly wallMs: number;
  /** The entry at which the fetched database stood. */
  readonly index: number;
}

/** The repairs of the last 24 hours. They are kept in the file `member/repairs`, one on each line. */
export class RepairHistory {
  readonly path: string;
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #directory: string;
  #repairs: readonly Repair[] = [];

  constructor({ disk, clock }: { readonly disk: Disk; readonly clock: Clock }, layout: DataLayout) {
    this.#disk = disk;
    this.#clock = clock;
    this.#directory = layout.memberDirectory;
    this.path = `${layout.memberDirectory}/repairs`;
  }

  /** As of the last call of another method. */
  get count(): number {
    return this.#recent().length;
  }

  /** Lines that cannot be read are ignored, since the file is on a disk that damages data. */
  async load(): Promise<void> {
    const bytes = (await this.#disk.kind(this.path)) === 'file' ? await readFile(this.#disk, this.path) : undefined;
    const lines = new TextDecoder().decode(bytes).matchAll(/^(-?\d+) (\d+)$/gm);
    this.#repairs = [...lines].map(([, wallMs, index]) => ({ wallMs: Number(wallMs), index: Number(index) }));
  }

  /** Throws if there have been too many repairs. */
  async requireRoom(repairsMax = repairsMaxDefault): Promise<void> {
    await this.load();
    if (this.count < repairsMax) return;
    throw new Error(
      `it was repaired ${this.count} times within 24 hours: check the disk, then delete ${this.path} to allow more`,
    );
  }

  /** Counts a repair. One that is continued after a crash counts once. */
  async add(index: number): Promise<void> {
    await this.load();
    if (this.#repairs.at(-1)?.index === index) return;
    this.#repairs = [...this.#recent(), { wallMs: Math.round(this.#clock.wallMs()), index }];
    const text = this.#repairs.map((repair) => `${repair.wallMs} ${repair.index}\n`).join('');
    await writeDurably(this.#disk, this.#directory, this.path, new TextEncoder().encode(text));
  }

  /** The clock may have been set back. */
  #recent(): Repair[] {
    return this.#repairs.filter(({ wallMs }) => Math.abs(this.#clock.wallMs() - wallMs) < windowMs);
  }
}

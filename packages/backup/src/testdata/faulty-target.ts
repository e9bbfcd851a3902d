import { type Clock, pause } from '@quorate/ports';
import type { BackupTarget, StoredObject } from '../target/backup-target.ts';

/** A target in memory that can be slow, full or damaged. */
export class FaultyTarget implements BackupTarget {
  readonly url = 'memory://backups';
  readonly objects: Map<string, Uint8Array> = new Map();
  /** The names that were put, with success or not. */
  readonly attempts: string[] = [];
  capacityBytes: number = Number.POSITIVE_INFINITY;
  /** How long a put takes in milliseconds, or the error that it fails with. */
  onPut: (name: string) => number | Error = () => 0;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get sizeBytes(): number {
    return [...this.objects.values()].reduce((sum, { length }) => sum + length, 0);
  }

  /** The names with a part such as `/bases/`, in the order in which they were stored. */
  named(part: string): string[] {
    return [...this.objects.keys()].filter((name) => name.includes(part));
  }

  /** Changes a byte, which no listing shows. */
  flip(name = '', at = -5): void {
    const content = Uint8Array.from(this.objects.get(name) ?? []);
    content[at < 0 ? content.length + at : at] = ~(content.at(at) ?? 0);
    this.objects.set(name, content);
  }

  /** Takes all objects away, as if they were still being uploaded. Returns a function that lets them arrive. */
  holdBack(): () => void {
    const late = new Map(this.objects);
    this.objects.clear();
    return () => {
      for (const [name, content] of late) this.objects.set(name, content);
    };
  }

  truncate(name = ''): void {
    this.objects.set(name, this.objects.get(name)?.subarray(0, 30) ?? new Uint8Array(0));
  }

  async put(name: string, content: Uint8Array): Promise<void> {
    this.attempts.push(name);
    const outcome = this.onPut(name);
    if (outcome instanceof Error) throw outcome;
    if (outcome > 0) await pause(this.#clock, outcome);
    if (Number.isFinite(this.capacityBytes) && this.sizeBytes + content.length > this.capacityBytes) {
      throw new Error('no space left on device');
    }
    this.objects.set(name, content);
  }

  async get(name: string): Promise<Uint8Array> {
    return this.objects.get(name) ?? Promise.reject(Object.assign(new Error(`no ${name}`), { code: 'missing' }));
  }

  async has(name: string): Promise<boolean> {
    return this.objects.has(name);
  }

  async list(prefix: string): Promise<readonly StoredObject[]> {
    return [...this.objects].flatMap(([name, { length }]) => (name.startsWith(prefix) ? [{ name, sizeBytes: length }] : []));
  }

  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) this.objects.delete(name);
  }
}

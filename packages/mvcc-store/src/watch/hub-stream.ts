import { assert } from '@quorate/ports';
import type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol';
import { ReadingSpeed } from './reading-speed.ts';
import type { Watcher, WatcherStream } from './watcher.ts';

/** The part of the hub that a stream uses. */
export interface StreamOwner {
  add(stream: HubStream, options: WatcherOptions): Watcher;
  remove(watcher: Watcher): void;
  /** The revision up to which a watcher has received everything. */
  heardRevision(watcher: Watcher): number;
  /** Whether the stream's progress is not known yet. Its sink is then told later. */
  defersProgress(stream: HubStream): boolean;
  /** The store's current revision. */
  revision(): number;
  nowMs(): number;
  catchUp(watcher: Watcher): void;
  closed(stream: HubStream): void;
}

/** A stream of watchers, which may be paused. */
export class HubStream implements WatchSource, WatcherStream {
  readonly sink: WatchSink;
  /** Whether the sink accepts no events until `resume`. */
  isPaused = false;
  readonly speed = new ReadingSpeed();
  readonly #owner: StreamOwner;
  readonly #watchers = new Map<bigint, Watcher>();
  /** Watchers that missed events while the stream was paused. */
  readonly #stalled = new Set<Watcher>();

  constructor(owner: StreamOwner, sink: WatchSink) {
    this.#owner = owner;
    this.sink = sink;
  }

  add(options: WatcherOptions): void {
    assert(!this.#watchers.has(options.watchId), 'a watch id is used once in a stream');
    this.#watchers.set(options.watchId, this.#owner.add(this, options));
  }

  remove(watchId: bigint): void {
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined) return;
    this.#owner.remove(watcher);
    this.forget(watcher);
  }

  progressRevision(watchId?: bigint): number | undefined {
    if (watchId !== undefined) {
      const watcher = this.#watchers.get(watchId);
      return watcher && this.#progressOf(watcher);
    }
    if (this.#owner.defersProgress(this)) return undefined;
    let revision: number | undefined;
    for (const watcher of this.#watchers.values()) {
      const progress = this.#progressOf(watcher);
      if (progress === undefined) return undefined;
      revision = Math.min(revision ?? progress, progress);
    }
    return revision;
  }

  lag(): { watchers: number; key: string; revisions: number } {
    let slowest: Watcher | undefined;
    let revisions = 0;
    for (const watcher of this.#watchers.values()) {
      const behind = watcher.state === 'synced' ? 0 : this.#owner.revision() + 1 - watcher.nextRevision;
      if (slowest !== undefined && behind <= revisions) continue;
      slowest = watcher;
      revisions = Math.max(0, behind);
    }
    return { watchers: this.#watchers.size, key: slowest?.start ?? '', revisions };
  }

  pause(bytes: number): void {
    this.isPaused = true;
    this.speed.paused(bytes, this.#owner.nowMs());
  }

  resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    this.speed.resumed(this.#owner.nowMs());
    for (const watcher of this.#stalled) this.#owner.catchUp(watcher);
    this.#stalled.clear();
  }

  close(): void {
    for (const watcher of this.#watchers.values()) this.#owner.remove(watcher);
    this.#watchers.clear();
    this.#stalled.clear();
    this.#owner.closed(this);
  }

  watchers(): Iterable<Watcher> {
    return this.#watchers.values();
  }

  /** Sets a watcher aside until the stream resumes. */
  stall(watcher: Watcher): void {
    watcher.state = 'stalled';
    this.#stalled.add(watcher);
  }

  /** Removes a watcher that has been cancelled. */
  forget(watcher: Watcher): void {
    this.#watchers.delete(watcher.id);
    this.#stalled.delete(watcher);
  }

  #progressOf(watcher: Watcher): number | undefined {
    if (watcher.state !== 'synced') return undefined;
    const revision = this.#owner.heardRevision(watcher);
    // Clients resume after the revision that they are told, which must not be before their start.
    return revision + 1 >= watcher.startRevision ? revision : undefined;
  }
}

import { type PackedEvents, type StreamedEvents, unpackEvents } from '@quorate/protocol/conventions';
import { cursor, readLength } from '@quorate/protocol/wire';
import { Listener } from './listener.ts';

/** A stream that takes streamed events too, one chunk at each `takeChunk`. */
export class ChunkListener extends Listener {
  /** The blocks of memory that it has been given. */
  readonly blocks = new Set<ArrayBufferLike>();
  /** Why its stream was cut off. */
  failure: unknown;
  wantsWholeEvents = false;
  #reading: { id: bigint; revision: number; events: StreamedEvents; parts: Uint8Array[] } | undefined;
  #isBusy = false;

  get isReading(): boolean {
    return this.#reading !== undefined;
  }

  packedEvents(id: bigint, revision: number, events: PackedEvents): boolean {
    for (const { buffer } of events.parts) this.blocks.add(buffer);
    return this.events(id, revision, unpackEvents(events));
  }

  streamedEvents(id: bigint, revision: number, events: StreamedEvents): boolean {
    if (this.#reading !== undefined) throw new Error('a paused sink has got events');
    this.#reading = { id, revision, events, parts: [] };
    return false;
  }

  /** Resumes the stream if it reads no streamed events. */
  async takeChunk(): Promise<void> {
    if (this.#isBusy) return;
    if (this.#reading === undefined) return this.resume(Math.max(1, this.batchesMax));
    const { id, revision, events, parts } = this.#reading;
    this.#isBusy = true;
    try {
      const chunk = await events.read(this.wantsWholeEvents);
      for (const { buffer } of chunk ?? []) this.blocks.add(buffer);
      if (this.wantsWholeEvents) for (const part of chunk ?? []) requireWhole(part);
      if (chunk !== undefined) return void parts.push(...chunk);
    } catch (error) {
      this.failure = error;
      return this.close();
    } finally {
      this.#isBusy = false;
    }
    const whole = { parts: [Buffer.concat(parts)], byteLength: events.byteLength, count: events.count };
    const unpacked = unpackEvents(whole);
    if (whole.parts[0]?.length !== events.byteLength || unpacked.length !== events.count) throw new Error('wrong size');
    this.#reading = undefined;
    events.close();
    if (this.events(id, revision, unpacked)) this.source.resume();
  }

  close(): void {
    this.#reading?.events.close();
    this.#reading = undefined;
    this.source.close();
  }
}

function requireWhole(part: Uint8Array): void {
  for (let at = 0; at < part.length; ) at = readLength(part, at + 1, part.length) + cursor.position;
}

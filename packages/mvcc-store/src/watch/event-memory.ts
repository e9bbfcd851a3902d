import { allocateOwned, assert, free, type OwnedBytes } from '@quorate/ports';

/**
 * The blocks of one pack of events. They are freed when the pack and all who were handed its events have released them.
 * If one of those never does, the garbage collector gets them.
 */
export class EventMemory {
  readonly #blocks: OwnedBytes[] = [];
  #holders = 1;

  allocate(length: number): Uint8Array {
    const block = allocateOwned(length);
    this.#blocks.push(block);
    return block;
  }

  /** Leaves the blocks to the garbage collector, so that a holder keeps only those that it refers to. */
  disown(): void {
    this.#blocks.length = 0;
  }

  retain(): void {
    assert(this.#holders > 0, 'events are not handed out after they were freed');
    this.#holders++;
  }

  readonly release = (): void => {
    assert(this.#holders > 0, 'each holder releases events once');
    if (--this.#holders === 0) for (const block of this.#blocks) free(block);
  };
}

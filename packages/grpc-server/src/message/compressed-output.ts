import { compress } from './compression.ts';
import { type EncodedMessage, joinMessage } from './framing.ts';
import { compressedPrefixOf } from './prefix.ts';

/** Compresses the messages of a response. Keeps them in order, although large ones are compressed asynchronously. */
export class CompressedOutput {
  readonly #send: (framed: readonly Uint8Array[]) => void;
  readonly #fail: (error: unknown) => void;
  #last: Promise<void> | undefined = undefined;
  /** Uncompressed size of the messages being compressed, in bytes. */
  pendingBytes = 0;

  /** `fail` must make sure that nothing more reaches the client, which would otherwise miss a message. */
  constructor(send: (framed: readonly Uint8Array[]) => void, fail: (error: unknown) => void) {
    this.#send = send;
    this.#fail = fail;
  }

  write(message: EncodedMessage): void {
    const bytes = joinMessage(message);
    const compressed = compress(bytes);
    if (this.#last === undefined && compressed instanceof Uint8Array) {
      this.#send([compressedPrefixOf(compressed.length), compressed]);
      return;
    }
    this.pendingBytes += bytes.length;
    const before = this.#last;
    this.#after(async () => {
      const [done] = await Promise.all([compressed, before]);
      this.pendingBytes -= bytes.length;
      this.#send([compressedPrefixOf(done.length), done]);
    });
  }

  /** Calls `action` once everything written has been sent. */
  whenSent(action: () => void): void {
    const before = this.#last;
    if (before === undefined) action();
    else this.#after(() => before.then(action));
  }

  #after(step: () => Promise<void>): void {
    const last = step()
      .catch(this.#fail)
      .finally(() => {
        if (this.#last === last) this.#last = undefined;
      });
    this.#last = last;
  }
}

/** The URLs of one peer, and which of them is in use. */
export class PeerUrls {
  #urls: readonly string[];
  #current = 0;

  constructor(urls: readonly string[]) {
    this.#urls = [...urls];
  }

  get all(): readonly string[] {
    return this.#urls;
  }

  /** The URL to use; undefined if the peer has none. */
  get current(): string | undefined {
    return this.#urls[this.#current];
  }

  /** Reports that a URL did not work, so that the next one is used. Has no effect if another URL is already in use. */
  unreachable(url: string): void {
    if (url === this.current) this.#current = (this.#current + 1) % this.#urls.length;
  }

  update(urls: readonly string[]): void {
    this.#urls = [...urls];
    this.#current = 0;
  }
}

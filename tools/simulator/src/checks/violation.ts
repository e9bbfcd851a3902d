/** A broken guarantee. Runs exist to find these. */
export class Violation extends Error {
  override readonly name = 'Violation';
  /** The guarantee, in a few words. When a plan is shrunk, two failures count as the same if this is equal. */
  readonly promise: string;

  constructor(promise: string, detail: string) {
    super(`${promise}: ${detail}`);
    this.promise = promise;
  }
}

/** The broken guarantees of a run. The first one ends the run. */
export class Violations {
  #first: Violation | undefined;
  #later: (() => Promise<unknown>)[] = [];

  get first(): Violation | undefined {
    return this.#first;
  }

  add(promise: string, detail: string): void {
    this.#first ??= new Violation(promise, detail);
  }

  /** Runs a check within a member, which must not see its exception. */
  guard(check: () => void): void {
    try {
      if (!this.#first) check();
    } catch (error) {
      this.addError('no exception', error);
    }
  }

  /** Adds a check that needs turns of its own. It runs while the cluster stands still, so that it changes nothing. */
  checkLater(check: () => Promise<unknown>): void {
    this.#later.push(check);
  }

  async runChecks(): Promise<void> {
    for (const check of this.#later.splice(0)) {
      if (!this.#first) await check().catch((error) => this.addError('no exception', error));
    }
  }

  /** Records an unexpected exception. */
  addError(promise: string, error: unknown): void {
    if (error instanceof Violation) this.#first ??= error;
    else this.add(promise, error instanceof Error ? (error.stack ?? String(error)) : String(error));
  }
}

/** A place inside a gate. */
export interface Place extends Disposable {
  /**
   * Takes more room than was asked for at first. Returns undefined if the work may go on, and otherwise a promise that
   * resolves when it may. The oldest never has to wait, so that it ends and makes room.
   */
  grow(size: number): Promise<void> | undefined;
  /** Makes room for others. */
  leave(): void;
}

export interface GateOptions {
  /** The room inside: a number of places, or of bytes. Something larger gets in alone. */
  readonly sizeMax: number;
  /** How many may wait, in total and for each account. Default: any number. */
  readonly waitingMax?: number;
  readonly waitingPerAccountMax?: number;
}

interface PermitRequest {
  readonly account: unknown;
  readonly begin: () => void;
  /** Set if the entry may lose its place to another account. */
  readonly displace: (() => void) | undefined;
  size: number;
  /** Set while it waits because it has grown. */
  goOn: (() => void) | undefined;
}

/**
 * Lets in only as much as there is room for: with room for one, things happen one after the other. Accounts take turns,
 * so that a client that asks for much does not delay the others. Any value that stands for a client can be an account.
 */
export class Gate {
  #options: GateOptions;
  /** In the order in which they came in. */
  readonly #inside = new Set<PermitRequest>();
  /** The first of the first account is next, and then the account moves to the end. */
  readonly #waiting = new Map<unknown, Set<PermitRequest>>();
  #waitingCount = 0;
  #size = 0;
  /** Set while somebody waits until there is room to begin. */
  #room: PromiseWithResolvers<void> | undefined;

  constructor(options: GateOptions) {
    this.#options = options;
  }

  /** Changes the room inside. Nobody who is inside has to leave. */
  resize(sizeMax: number): void {
    this.#options = { ...this.#options, sizeMax };
    this.#wake();
    this.#letIn();
  }

  /** Calls `begin` when there is room, possibly at once. Leave the place when the work has ended or was given up. */
  request(account: unknown, size: number, begin: () => void): Place {
    const entry: PermitRequest = { account, size, begin, displace: undefined, goOn: undefined };
    const ofAccount = this.#waiting.get(account);
    if (ofAccount === undefined) this.#waiting.set(account, new Set([entry]));
    else ofAccount.add(entry);
    this.#waitingCount++;
    this.#letIn();
    return this.#placeOf(entry);
  }

  /**
   * Lets in work that has begun outside and turns out to be large, even if there is no room. It grows by what it holds
   * already.
   */
  admit(account: unknown): Place {
    const entry: PermitRequest = { account, size: 0, begin: () => {}, displace: undefined, goOn: undefined };
    this.#add(entry);
    return this.#placeOf(entry);
  }

  /** Undefined if there is room to begin something. Otherwise resolves when to ask again. */
  room(): Promise<void> | undefined {
    if (this.#hasRoomFor(0)) return undefined;
    this.#room ??= Promise.withResolvers();
    return this.#room.promise;
  }

  /** Resolves with a place when there is room. */
  async enter(account?: unknown, size = 1): Promise<Place> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const place = this.request(account, size, resolve);
    await promise;
    return place;
  }

  /** Does some work when there is room, and makes room again when it has succeeded or failed. */
  async run<Result>(work: () => Promise<Result>, size = 1): Promise<Result> {
    using _place = await this.enter(undefined, size);
    return await work();
  }

  /**
   * Returns a place at once, or undefined if there is no room. `displace` is called if this place goes to another
   * account later: when there is no room, the account with the most places loses its oldest to one with fewer.
   */
  tryEnter(account?: unknown, displace?: () => void): Place | undefined {
    if (this.#waitingCount > 0 || !(this.#hasRoomFor(1) || this.#makeRoomFor(account))) return undefined;
    const entry: PermitRequest = { account, size: 1, begin: () => {}, displace, goOn: undefined };
    this.#add(entry);
    return this.#placeOf(entry);
  }

  /** Whether one more of this account may wait. */
  mayWait(account: unknown): boolean {
    const { waitingMax = Number.POSITIVE_INFINITY, waitingPerAccountMax = Number.POSITIVE_INFINITY } = this.#options;
    return this.#waitingCount < waitingMax && (this.#waiting.get(account)?.size ?? 0) < waitingPerAccountMax;
  }

  #hasRoomFor(size: number): boolean {
    return this.#size === 0 || this.#size + size <= this.#options.sizeMax;
  }

  #placeOf(entry: PermitRequest): Place {
    const leave = () => this.#leave(entry);
    return { grow: (size) => this.#grow(entry, size), leave, [Symbol.dispose]: leave };
  }

  #add(entry: PermitRequest): void {
    this.#inside.add(entry);
    this.#size += entry.size;
  }

  #letIn(): void {
    for (const [account, entries] of this.#waiting) {
      const [next] = entries;
      // Nobody overtakes a large one, which could otherwise wait for ever.
      if (next === undefined || !this.#hasRoomFor(next.size)) return;
      this.#forget(next);
      if (entries.size > 0) {
        this.#waiting.delete(account);
        this.#waiting.set(account, entries);
      }
      this.#add(next);
      next.begin();
    }
  }

  #forget(entry: PermitRequest): void {
    const ofAccount = this.#waiting.get(entry.account);
    if (!ofAccount?.delete(entry)) return;
    this.#waitingCount--;
    if (ofAccount.size === 0) this.#waiting.delete(entry.account);
  }

  #leave(entry: PermitRequest): void {
    this.#forget(entry);
    if (this.#inside.delete(entry)) this.#free(entry);
    // A waiter that gives up may have held back smaller ones.
    this.#letIn();
  }

  #free(entry: PermitRequest): void {
    this.#size -= entry.size;
    this.#wake();
  }

  #wake(): void {
    const [oldest] = this.#inside;
    const hasRoom = this.#size <= this.#options.sizeMax;
    for (const each of hasRoom ? this.#inside : oldest ? [oldest] : []) {
      each.goOn?.();
      each.goOn = undefined;
    }
    if (hasRoom) {
      this.#room?.resolve();
      this.#room = undefined;
    }
  }

  #grow(entry: PermitRequest, size: number): Promise<void> | undefined {
    entry.size += size;
    this.#size += size;
    const [oldest] = this.#inside;
    if (entry === oldest || this.#size <= this.#options.sizeMax) return undefined;
    return new Promise((resolve) => {
      entry.goOn = resolve;
    });
  }

  /** Takes a place from the account that has the most, unless this one has as many. */
  #makeRoomFor(account: unknown): boolean {
    const byAccount = Map.groupBy(this.#inside, (entry) => entry.account);
    let most: readonly PermitRequest[] = [];
    for (const entries of byAccount.values()) if (entries.length > most.length) most = entries;
    const oldest = most.find(({ displace }) => displace !== undefined);
    if (oldest === undefined || most.length <= (byAccount.get(account)?.length ?? 0) + 1) return false;
    this.#leave(oldest);
    oldest.displace?.();
    return true;
  }
}

/** A lease, and when its client last asked for the full time. */
export interface KnownLease {
  readonly ttlSeconds: number;
  renewedAtMs: number;
}

/** What the cluster has acknowledged, and so must hold. */
export class Ledger {
  /**
   * The values that each key may have, with `undefined` for none. A write without a response may take effect at any
   * time, so it adds a second value, and the key is not written again.
   */
  readonly keys = new Map<string, (string | undefined)[]>();
  /** Each has one key, which is named after it. */
  readonly leases = new Map<bigint, KnownLease>();
  /** The roles of each user. */
  readonly users = new Map<string, string[]>();
  /** The keys that each role may write. */
  readonly roles = new Map<string, string[]>();
  isAuthEnabled = false;
  /** The member in whose name NOSPACE is raised. */
  alarmOf: bigint | undefined;
  acknowledgedWrites = 0;
  #lastNumber = 0;

  /** A number for a name or value that was never used. */
  nextNumber(): number {
    return ++this.#lastNumber;
  }

  /** Records a put, or a deletion. It counts as acknowledged if `send` resolves. */
  async write(key: string, value: string | undefined, send: () => Promise<unknown>): Promise<void> {
    this.keys.set(key, [...(this.keys.get(key) ?? [undefined]), value]);
    await send();
    this.keys.set(key, [value]);
    this.acknowledgedWrites++;
  }

  /** Says how a member's keys contradict the writes, if they do. */
  contradiction(held: ReadonlyMap<string, string>): string | undefined {
    for (const key of new Set([...this.keys.keys(), ...held.keys()])) {
      const allowed = this.keys.get(key) ?? [undefined];
      if (allowed.includes(held.get(key))) continue;
      const show = (value: string | undefined) => value?.slice(0, 20) ?? 'absent';
      return `the key ${key} is ${show(held.get(key))}, but must be ${allowed.map(show).join(' or ')}`;
    }
    return undefined;
  }
}

import { type BackupSource, type EntryBlocks, entryKind, type SourceCopy, type SourceView } from '@quorate/backup';
import { allKeys, CompactedError, type EtcdClient, type WatchEvent } from '@quorate/client';
import { hex16, KeyValue, LeaseRecord, mainOf, revisionKey, subOf, tombstoneKey } from '@quorate/protocol';

/**
 * A cluster of any etcd, read from outside: its changes by watching, its leases by listing them, and all the rest with
 * each copy of the whole database. Users and alarms are therefore as old as the last copy.
 */
export class WatchSource implements BackupSource {
  readonly clusterId: string;
  /** The cluster does not tell until somebody reads what was compacted. */
  readonly compactRevision = 0;
  seen: { readonly fromMs: number; readonly toMs: number };
  readonly #client: EtcdClient;
  readonly #leases = new Map<bigint, Uint8Array>();
  #revision: number;

  private constructor(client: EtcdClient, clusterId: string, revision: number, askedMs: number) {
    this.seen = { fromMs: askedMs, toMs: Date.now() };
    this.#client = client;
    this.clusterId = clusterId;
    this.#revision = revision;
  }

  static async connect(client: EtcdClient): Promise<WatchSource> {
    const askedMs = Date.now();
    const { header } = await client.maintenance.status();
    const clusterId = hex16(header?.clusterId ?? 0n);
    return new WatchSource(client, clusterId, header?.revision ?? 1, askedMs);
  }

  get revision(): number {
    return this.#revision;
  }

  /** Asks for the newest revision. */
  async refresh(): Promise<void> {
    const askedMs = Date.now();
    const { revision } = await this.#client.kv.range('\0', { countOnly: true });
    this.seen = { fromMs: Math.max(this.seen.fromMs, askedMs), toMs: Date.now() };
    this.#revision = Math.max(this.#revision, revision);
  }

  async open(): Promise<SourceView> {
    await this.refresh();
    return new WatchedView(this.#client, this.#revision, this.#leases);
  }

  async copy(): Promise<SourceCopy> {
    const client = this.#client;
    await this.refresh();
    async function* chunks(): AsyncGenerator<Uint8Array> {
      for await (const { bytes } of client.maintenance.snapshot()) yield bytes;
    }
    return { revision: this.#revision, chunks: chunks() };
  }
}

class WatchedView implements SourceView {
  readonly revision: number;
  readonly #client: EtcdClient;
  readonly #leases: Map<bigint, Uint8Array>;

  constructor(client: EtcdClient, revision: number, leases: Map<bigint, Uint8Array>) {
    this.#client = client;
    this.revision = revision;
    this.#leases = leases;
  }

  async contains(key: Uint8Array, value: Uint8Array): Promise<boolean> {
    const stored = await this.#eventsAt(mainOf(key));
    const event = stored?.[subOf(key)];
    return event !== undefined && Buffer.compare(recordOf(event), value) === 0;
  }

  async addRecords(entries: EntryBlocks, after: number): Promise<number | undefined> {
    if (after >= this.revision) return after;
    await using watcher = this.#client.watch(allKeys(), { startRevision: after + 1 });
    try {
      for await (const { events } of watcher.batches()) {
        const last = events.at(-1)?.revision ?? 0;
        // Newer ones would count as made before the view was opened.
        addEvents(
          entries,
          events.filter(({ revision }) => revision <= this.revision),
        );
        if (last >= this.revision || (last > 0 && entries.isFull)) return Math.min(last, this.revision);
      }
    } catch (error) {
      if (error instanceof CompactedError) return undefined;
      throw error;
    }
    throw new Error('the watch ended before it had reported all changes');
  }

  async addNewest(entries: EntryBlocks): Promise<void> {
    addEvents(entries, (await this.#eventsAt(this.revision)) ?? []);
  }

  /** Adds all leases: their number tells nothing about which have changed. */
  async addState(entries: EntryBlocks): Promise<void> {
    const ids = await this.#client.leases.list();
    const known = new Set(ids);
    for (const id of this.#leases.keys()) if (!known.has(id)) this.#leases.delete(id);
    entries.add(entryKind.bucket, Buffer.from('lease'), Uint8Array.of(1));
    for (const id of ids) {
      const record = this.#leases.get(id) ?? (await this.#readLease(id));
      if (record === undefined) continue;
      this.#leases.set(id, record);
      const key = Buffer.alloc(8);
      key.writeBigInt64BE(id);
      entries.add(entryKind.put, key, record);
    }
  }

  close(): void {}

  async #readLease(id: bigint): Promise<Uint8Array | undefined> {
    const { grantedTtlSeconds } = await this.#client.leases.timeToLive(id);
    if (grantedTtlSeconds === undefined) return undefined;
    return LeaseRecord.encode(LeaseRecord.create({ id, ttl: grantedTtlSeconds }));
  }

  /** The events of one revision; undefined if it has been compacted. */
  async #eventsAt(revision: number): Promise<readonly WatchEvent[] | undefined> {
    await using watcher = this.#client.watch(allKeys(), { startRevision: revision });
    try {
      for await (const { events } of watcher.batches()) {
        if (events.length > 0) return events.filter((event) => event.revision === revision);
      }
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
    }
    return undefined;
  }
}

/** Adds events as the records that they come from. Those of a revision are numbered in order. */
function addEvents(entries: EntryBlocks, events: readonly WatchEvent[]): void {
  let [revision, sub] = [0, 0];
  for (const event of events) {
    sub = event.revision === revision ? sub + 1 : 0;
    revision = event.revision;
    const key = event.type === 'put' ? revisionKey(revision, sub) : tombstoneKey(revision, sub);
    entries.add(entryKind.record, key, recordOf(event));
  }
}

function recordOf(event: WatchEvent): Uint8Array {
  return KeyValue.encode(event.type === 'put' ? event.kv : KeyValue.create({ key: event.key }));
}

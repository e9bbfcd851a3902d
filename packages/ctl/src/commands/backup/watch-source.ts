import type { BackupSource, SourceCopy, SourceView } from '@quorate/backup';
import { type EntryBlocks, entryKind } from '@quorate/backup/catalog';
import { allKeys, CompactedError, type EtcdClient, EtcdError, type WatchEvent } from '@quorate/client';
import { KeyValue, LeaseRecord } from '@quorate/protocol';
import type { Section } from '@quorate/protocol/conventions';
import { hex16, mainOf, revisionKey, subOf, tombstoneKey } from '@quorate/protocol/conventions';
import { compareEndpoints } from './compare-endpoints.ts';
import { KeySample } from './key-sample.ts';

/** How long to wait for the events of a revision that may have none, in milliseconds. */
const probeMsMax = 2000;
/** How long a watch for stored events may stay silent, in milliseconds. */
const silentMsMax = 30_000;
/** The gRPC code of a method that a server lacks. */
const unimplemented = 12;

/**
 * A cluster of any etcd, read from outside: its changes by watching, its leases by listing them, and all the rest with
 * each base backup. etcd does not give out passwords, so a change of users or roles calls for a base backup.
 */
export class WatchSource implements BackupSource {
  readonly clusterId: string;
  compactRevision = 0;
  authRevision = 0;
  revision: number;
  seen: { readonly fromMs: number; readonly toMs: number };
  sizeBytes: number;
  readonly #client: EtcdClient;
  readonly #leases = new Map<bigint, Uint8Array>();
  /** Counts the requests for the revision, and names the latest that was answered. */
  #asked = 0;
  #answered = 0;
  #copies = 0;
  /** The endpoint of the last copy, and those whose keys differed from a majority's when they were last compared. */
  #copied: string | undefined;
  #outvoted: readonly string[] = [];
  /** Small ranges with all keys, known once the last copy has been read. Undefined if that has failed. */
  #sections: Promise<readonly Section[] | undefined> | undefined;
  /** Gets what an operator should know about the comparisons. */
  onWarning: (message: string) => void = () => {};

  private constructor(client: EtcdClient, clusterId: string, revision: number, askedMs: number, sizeBytes: number) {
    this.seen = { fromMs: askedMs, toMs: Date.now() };
    this.#client = client;
    this.clusterId = clusterId;
    this.revision = revision;
    this.sizeBytes = sizeBytes;
  }

  static async connect(client: EtcdClient): Promise<WatchSource> {
    const askedMs = Date.now();
    const { header, dbSize } = await client.maintenance.status();
    return new WatchSource(client, hex16(header?.clusterId ?? 0n), header?.revision ?? 1, askedMs, dbSize);
  }

  /** Asks for the newest revision. */
  async refresh(): Promise<void> {
    const [number, askedMs, before] = [++this.#asked, Date.now(), this.revision];
    const { revision } = await this.#client.kv.range('\0', { countOnly: true });
    // Another cluster has taken its place.
    if (revision < before) [this.compactRevision, this.revision] = [0, revision];
    this.revision = Math.max(this.revision, revision);
    this.seen = { fromMs: number > this.#answered ? askedMs : this.seen.fromMs, toMs: Date.now() };
    this.#answered = Math.max(this.#answered, number);
  }

  async open(): Promise<SourceView> {
    const client = this.#client;
    const { header, dbSize } = await client.maintenance.status();
    const clusterId = hex16(header?.clusterId ?? 0n);
    if (clusterId !== this.clusterId) throw new Error(`the endpoints now belong to cluster ${clusterId}`);
    this.sizeBytes = dbSize;
    this.compactRevision = await compactRevisionOf(client, this.compactRevision);
    this.authRevision = await authRevisionOf(client);
    await this.refresh();
    return new WatchedView(client, this, this.#leases);
  }

  async copy(): Promise<SourceCopy> {
    const client = this.#client;
    // Another member than the one that has told the revision may not have it yet. After a failure, the next is asked.
    const trusted = client.endpoints.filter((each) => !this.#outvoted.includes(each));
    const endpoint = trusted[this.#copies++ % trusted.length];
    this.#copied = endpoint;
    const { revision } = await client.kv.range('\0', { countOnly: true, endpoint });
    await this.refresh();
    const { promise, resolve } = Promise.withResolvers<readonly Section[] | undefined>();
    this.#sections = promise;
    async function* chunks(): AsyncGenerator<Uint8Array> {
      const sample = new KeySample();
      try {
        for await (const { bytes } of client.maintenance.snapshot({ endpoint, allowStale: true })) {
          sample.push(bytes);
          yield bytes;
        }
        resolve(sample.sections);
      } finally {
        resolve(undefined);
      }
    }
    return { revision, chunks: chunks() };
  }

  /**
   * Judges the member of the last copy. After it was outvoted, judges whether there is a majority to copy from. Without
   * a whole copy of this run, no key is read: the next base backup is taken from a majority, and compared then.
   */
  async confirm(revision: number): Promise<boolean> {
    const copied = this.#copied;
    const sections = await this.#sections;
    const verdict = await compareEndpoints(this.#client, revision, sections ?? [], copied);
    if (verdict === undefined) {
      this.onWarning('base backups are not compared between members, because --endpoints names no majority of them');
      return true;
    }
    if (sections === undefined) return true;
    this.#outvoted = verdict.outvoted;
    for (const endpoint of verdict.outvoted) {
      this.onWarning(`${endpoint} has other keys than a majority: remove it from --endpoints, and replace that member`);
    }
    if (copied === undefined || !verdict.outvoted.includes(copied)) return true;
    this.#copied = undefined;
    return false;
  }
}

/** etcd only tells a watcher whose revision is gone. A read shows whether there is anything new to tell. */
async function compactRevisionOf(client: EtcdClient, known: number): Promise<number> {
  const revision = Math.max(1, known);
  const failure = await client.kv.get('\0', { revision }).catch((error: unknown) => error);
  if (!(failure instanceof CompactedError)) return known;
  await using watcher = client.watch('\0', { startRevision: revision, signal: AbortSignal.timeout(silentMsMax) });
  try {
    for await (const _ of watcher.batches()) break;
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error;
    return error.compactRevision;
  }
  return known;
}

/** A number that changes with users and roles, and when authentication is switched; 0 for etcd 3.4, which has none. */
export async function authRevisionOf({ auth }: EtcdClient): Promise<number> {
  try {
    const { authRevision, enabled } = await auth.status();
    return 2 * authRevision + Number(enabled);
  } catch (error) {
    if (error instanceof EtcdError && error.grpcCode === unimplemented) return 0;
    throw error;
  }
}

class WatchedView implements SourceView {
  readonly revision: number;
  readonly compactRevision: number;
  readonly #client: EtcdClient;
  readonly #leases: Map<bigint, Uint8Array>;

  constructor(client: EtcdClient, { revision, compactRevision }: WatchSource, leases: Map<bigint, Uint8Array>) {
    this.#client = client;
    this.revision = revision;
    this.compactRevision = compactRevision;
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
    const ids = [...(await this.#client.leases.list())].sort((a, b) => (a < b ? -1 : 1));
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
    if (revision <= 1) return undefined;
    // A revision that a restore has raised has no events, and etcd 3.5 compacts a deletion that is the last one.
    const signal =
      revision === this.compactRevision ? AbortSignal.timeout(probeMsMax) : AbortSignal.timeout(silentMsMax);
    await using watcher = this.#client.watch(allKeys(), { startRevision: revision, signal });
    try {
      for await (const { events } of watcher.batches()) {
        if (events.length > 0) return events.filter((event) => event.revision === revision);
      }
    } catch (error) {
      if (!(error instanceof CompactedError) && !(signal.aborted && revision === this.compactRevision)) throw error;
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

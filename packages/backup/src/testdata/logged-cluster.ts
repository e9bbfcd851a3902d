import { Database } from '@quorate/bbolt';
import { Backend, Store } from '@quorate/mvcc-store';
import { silentLogger } from '@quorate/ports';
import { DeleteRangeRequest, KeyValue, PutRequest, RangeRequest } from '@quorate/protocol';
import { Sharing, allAtOnce, type Computation } from '@quorate/scheduler';
import { SeededRandom, SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { type RestoreBackupOptions, restoreBackup } from '../restore/restore-backup.ts';
import { type AppliedLog, DatabaseSource, type Peers } from '../source/database-source.ts';
import { stateBuckets } from '../source/state-journal.ts';
import { BackupVerifier } from '../verify/backup-verifier.ts';
import { BackupWriter, type BackupWriterOptions } from '../writer/backup-writer.ts';
import { FaultyTarget } from './faulty-target.ts';
import { clusterId, compressionNow } from './small-cluster.ts';

let clusters = 0;

/** A store whose changes are entries of a log, as a member's are, with its backups in a target that can fail. */
export class LoggedCluster implements AppliedLog {
  appliedIndex = 1;
  origin: string | undefined;
  originId: string | undefined;
  source: DatabaseSource;
  readonly clock: VirtualClock;
  readonly target: FaultyTarget;
  readonly store: Store;
  readonly #id = ++clusters;
  readonly #random = new SeededRandom(this.#id);

  private constructor(store: Store, clock: VirtualClock, target: FaultyTarget) {
    [this.store, this.clock, this.target] = [store, clock, target];
    this.source = new DatabaseSource({ clusterId, store, log: this });
  }

  /** With `beside`, it has the same id, clock and target as that cluster. */
  static async create(options: { beside?: LoggedCluster; database?: Database; processBytes?: number } = {}) {
    const { beside, database = Database.inMemory(), processBytes = Number.POSITIVE_INFINITY } = options;
    const clock = beside?.clock ?? new VirtualClock();
    const backend = new Backend({ database, clock, onFailure: (error) => Promise.reject(error) });
    const sharing = new Sharing({ clock, processBytes });
    const store = await settled(clock, Store.open({ backend, clock, sharing, compactionPauseMs: 1 }));
    return new LoggedCluster(store, clock, beside?.target ?? new FaultyTarget(clock));
  }

  requestAt = (index: number): Uint8Array | undefined => Buffer.from(`request ${index} of cluster ${this.#id}`);
  linearizableBarrier = (): Promise<void> => Promise.resolve();

  /** Starts a writer. After `restart`, its source has nothing in memory. */
  start(options: Partial<BackupWriterOptions> = {}): BackupWriter {
    const { source, target, clock } = this;
    const common = { source, target, clock, random: this.#random, compression: compressionNow, logger: silentLogger };
    const writer = new BackupWriter({ ...common, isResponsible: () => true, ...options });
    writer.start();
    return writer;
  }

  restart(given?: Partial<Peers>): void {
    const peers = given && { memberId: 'a', memberIds: () => ['a'], suspects: () => [], confirm: async () => true, ...given };
    this.source = new DatabaseSource({ clusterId, store: this.store, log: this, ...(peers && { peers }) });
  }

  startVerifier(): BackupVerifier {
    const { source, target, clock, store } = this;
    const verifier = new BackupVerifier({
      source, target, clock, store, clusterId, compression: compressionNow, logger: silentLogger,
      disk: new SimulatedDisk(), folder: '/verified', everyMs: 60_000,
      requireSpace() {},
      isResponsible: () => true,
    });
    verifier.start();
    return verifier;
  }

  put(key: string, value: string | Uint8Array): void {
    this.#apply(() => this.store.put(PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) })));
  }

  delete(key: string): void {
    this.#apply(() => allAtOnce(this.store.deleteRangeSliced(DeleteRangeRequest.create({ key: Buffer.from(key) })) as Computation<unknown>));
  }

  compact(revision: number = this.store.revision): void {
    this.#apply(() => this.store.compact(revision));
  }

  /** Adds a role, or removes it. */
  setRole(name: string, isThere = true): void {
    const { backend } = this.store;
    this.#apply(() => (isThere ? backend.put('authRoles', Buffer.from(name), Buffer.of(1)) : backend.delete('authRoles', Buffer.from(name))));
  }

  /** Puts a key once a second. */
  async write(seconds: number, valueBytes = 8): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      this.put('counter', this.#random.bytes(valueBytes));
      await this.clock.advance(1000);
    }
  }

  /** Writes more, and leaves nothing in log and history that tells where the cluster comes from. */
  forgetPast(writes = 10): void {
    for (let count = 0; count < writes; count++) this.put('counter', `${count}`);
    this.compact();
    const { requestAt, appliedIndex } = this;
    this.requestAt = (index) => (index >= appliedIndex ? requestAt(index) : undefined);
  }

  /** All keys, users, roles and leases. */
  get content(): readonly string[] {
    const { store } = this;
    const { kvs } = store.range(RangeRequest.create({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) }));
    const lines = kvs.map((kv) => KeyValue.decode(kv)).map(({ key, value }) => `${Buffer.from(key)}=${Buffer.from(value).toString('latin1')}`);
    for (const bucket of stateBuckets) store.backend.bucket(bucket).forEach((key) => void lines.push(`${bucket}/${Buffer.from(key)}`));
    return lines;
  }

  /** Restores a recovery point, and starts a cluster with the same id from it, by default at the same revision. */
  async restore(options: Partial<RestoreBackupOptions> = {}) {
    const { target, clock } = this;
    const { disk = new SimulatedDisk() } = options;
    const restored = await restoreBackup({ disk, target, compression: compressionNow, bumpRevision: 0, ...options });
    const database = await settled(clock, Database.open({ disk, path: `${restored.snapDirectory}/db` }));
    const sizeBytes = database.sizeBytes();
    const cluster = await LoggedCluster.create({ beside: this, database });
    cluster.origin = restored.point;
    return { ...restored, sizeBytes, cluster, content: cluster.content };
  }

  #apply(change: () => unknown): void {
    change();
    this.appliedIndex++;
  }
}

/** The recovery points that a refusal offers. */
export function offeredIn({ message }: Error): string[] {
  return [...message.matchAll(/--point (\S+)/g)].map(([, point = '']) => point);
}

async function settled<Result>(clock: VirtualClock, work: Promise<Result>): Promise<Result> {
  await clock.runTurns();
  return work;
}

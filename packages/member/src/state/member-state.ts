import { type CopyOptions, Database, type DatabaseCopy, type DefragmentResult, type OpeningScan } from '@quorate/bbolt';
import { Backend, RestoredKeys, Store, WatchHub } from '@quorate/mvcc-store';
import type { Disk } from '@quorate/ports';
import type { ConfState } from '@quorate/protocol';
import { limits } from '@quorate/scheduler';
import type { KnownMembers, PublishedAttributes } from '@quorate/snapshot/cluster';
import { AlarmRegistry } from './alarm-registry.ts';
import type { SignedTokens } from './auth/caller.ts';
import { AuthStore } from './auth/store/auth-store.ts';
import { SimpleTokens } from './auth/tokens/simple-tokens.ts';
import { ClusterStore } from './cluster/cluster-store.ts';
import { Membership } from './cluster/membership.ts';
import { ConsistentIndex } from './consistent-index.ts';
import { DatabaseDamage, problemIn } from './database-damage.ts';
import { Lessor } from './lease/lessor/lessor.ts';
import type { Checkpoint, LessorOptions } from './lease/lessor/lessor-options.ts';
import type { StateOptions } from './state-options.ts';

/** Callbacks of the state. */
export interface StateDelegate {
  /** Leases have expired and must be revoked through the log. */
  expired(leaseIds: readonly bigint[]): void;
  /** The remaining times of leases must be replicated; resolves when they are applied. */
  checkpoint(checkpoints: readonly Checkpoint[]): Promise<unknown>;
  /** Whether checkpoints count: see `LeaseProposals.usesCheckpoints`. */
  usesCheckpoints(): boolean;
  /** Awaited before a commit becomes durable, because a follower applies entries before its log has them. */
  writeAhead(): Promise<void> | undefined;
  /** Writing the database failed; the member must stop. */
  fail(error: unknown): void;
}

/** One and a half election timeouts: a shorter lease could expire during an election. */
function minTtlSeconds(options: StateOptions): number {
  return Math.ceil((1.5 * options.electionMs) / 1000);
}

/** An applied entry, and the cluster at exactly that entry. A start trusts what a snapshot says about it. */
export interface StatePosition {
  readonly index: number;
  readonly term: number;
  readonly confState: ConfState | undefined;
  readonly known: KnownMembers;
}

/** A copy of the state at one moment. */
export interface StateCopy extends StatePosition {
  readonly database: DatabaseCopy;
}

/** A database file whose pages have all been checked, and what was read from them. */
export interface CheckedDatabase {
  readonly keys: RestoredKeys;
  readonly scan: OpeningScan;
}

/** A member reads all of a database before it works with it, at least this many bytes in a millisecond. */
export const installedBytesPerMsMin = 50_000;

/** Free bytes that must remain on the disk next to a copy of the database, for the log and snapshots. */
export const spareDiskBytesMin = 256 * 1024 * 1024;

/** Reads a database that is to replace the member's. Rejects if it is damaged. */
export async function checkDatabase(disk: Disk, path: string): Promise<CheckedDatabase> {
  const keys = new RestoredKeys();
  return { keys, scan: await Database.scanAhead(disk, path, keys) };
}

/** The replicated state of a member: the database and all that is stored in it. */
export class MemberState {
  readonly consistentIndex: ConsistentIndex;
  readonly membership: Membership;
  readonly clusterStore: ClusterStore;
  readonly alarms: AlarmRegistry;
  readonly lessor: Lessor;
  readonly auth: AuthStore;
  /** The tokens that users send instead of their passwords. */
  readonly tokens: SimpleTokens | SignedTokens;
  readonly store: Store;
  readonly watchHub: WatchHub;
  readonly damage: DatabaseDamage;
  readonly #options: StateOptions;
  readonly #delegate: StateDelegate;

  #backend: Backend;
  /** Resolves when the switch to another database is complete; undefined if none is in progress. */
  #replaced: Promise<void> | undefined;
  /** Resolves when the current defragmentation has ended, successfully or not. */
  #defragmented: Promise<void> | undefined;

  private constructor(
    options: StateOptions,
    delegate: StateDelegate,
    parts: { backend: Backend; consistentIndex: ConsistentIndex; lessor: Lessor; store: Store; damage: DatabaseDamage },
  ) {
    this.#options = options;
    this.#delegate = delegate;
    this.#backend = parts.backend;
    this.consistentIndex = parts.consistentIndex;
    this.lessor = parts.lessor;
    this.store = parts.store;
    this.damage = parts.damage;
    this.#attach(parts.backend);
    const { tokens, passwords } = options.auth;
    this.tokens =
      'simpleTtlMs' in tokens ? new SimpleTokens(options.clock, options.random, tokens.simpleTtlMs) : tokens;
    this.auth = new AuthStore({
      backend: parts.backend,
      logger: options.logger,
      hashNow: passwords.hashNow,
      ...('revokeAll' in this.tokens ? { simpleTokens: this.tokens } : {}),
    });
    this.watchHub = new WatchHub({ store: parts.store, clock: options.clock });
    this.membership = new Membership(options.learnersMax);
    this.clusterStore = new ClusterStore(parts.backend);
    this.clusterStore.restore(parts.backend, this.membership);
    this.alarms = new AlarmRegistry(() => this.#backend);
    this.alarms.restore();
  }

  /** Opens the database at `path` and loads what the member keeps in memory. */
  static async open(path: string, options: StateOptions, delegate: StateDelegate): Promise<MemberState> {
    const restored = new RestoredKeys();
    const damage = new DatabaseDamage(options.logger, options.repair !== undefined);
    const database = await openDatabase(path, options, restored, damage);
    return closedOnError(database, () => MemberState.#read(database, restored, damage, options, delegate));
  }

  static async #read(
    database: Database,
    restored: RestoredKeys,
    damage: DatabaseDamage,
    options: StateOptions,
    delegate: StateDelegate,
  ): Promise<MemberState> {
    const consistentIndex = new ConsistentIndex();
    const backend = openBackend(database, consistentIndex, options, delegate);
    consistentIndex.restore(backend);
    const { clock, sharing } = options;
    const leases = await Lessor.read(backend, minTtlSeconds(options), sharing);
    const lessorOptions: LessorOptions = {
      backend,
      clock,
      sharing,
      minTtlSeconds: minTtlSeconds(options),
      ...(options.leaseCheckpointSeconds ? { checkpointIntervalSeconds: options.leaseCheckpointSeconds } : {}),
      onExpired: (ids) => delegate.expired(ids),
      onCheckpoint: (checkpoints) => delegate.checkpoint(checkpoints),
      usesCheckpoints: () => delegate.usesCheckpoints(),
      ...(options.failpoints ? { failpoints: options.failpoints } : {}),
    };
    const lessor = new Lessor(lessorOptions, leases);
    const { compactionBatchMax, compactionPauseMs, deletionBatchMax, failpoints } = options;
    const storeOptions = {
      backend,
      clock,
      sharing,
      logger: options.logger,
      leases: lessor,
      valueCacheBytesMax: sharing.bytesMax(limits.valueCache),
      meteredPrefixes: options.prefixQuotas?.map(({ prefix }) => prefix) ?? [],
      ...(compactionBatchMax ? { compactionBatchMax } : {}),
      ...(failpoints ? { failpoints } : {}),
      ...(compactionPauseMs ? { compactionPauseMs } : {}),
      ...(deletionBatchMax ? { deletionBatchMax } : {}),
    };
    const store = await Store.open(storeOptions, restored);
    try {
      return new MemberState(options, delegate, { backend, consistentIndex, lessor, store, damage });
    } catch (error) {
      // For example, the database of a cluster at a newer version must stay unchanged.
      backend.halt();
      await database.close();
      throw error;
    }
  }

  #attach(backend: Backend): void {
    backend.damageListener = (error) => this.damage.report({ kind: 'content', problem: problemIn(error) });
    backend.database.setWriteAhead(() => this.#delegate.writeAhead());
  }

  get backend(): Backend {
    return this.#backend;
  }

  /** Whether a leader's snapshot is taking the place of the database. */
  get isReplacing(): boolean {
    return this.#replaced !== undefined;
  }

  /** Size of the database file in bytes, as it counts towards the quota. */
  get sizeBytes(): number {
    return this.#backend.database.sizeBytes();
  }

  /** The same without the pages that can be reused. */
  get sizeInUseBytes(): number {
    return this.#backend.database.sizeInUseBytes();
  }

  /**
   * Undefined while the database accepts changes. If its disk is far behind, returns a promise that resolves when to
   * check again.
   */
  roomForChanges(): Promise<void> | undefined {
    return this.#backend.room();
  }

  /** Stores what a member has published about itself, unless it is no member. */
  setPublished(id: bigint, { name, clientUrls }: PublishedAttributes): void {
    const member = this.membership.setAttributes(id, name, clientUrls);
    if (member) this.clusterStore.saveMember(member);
  }

  /** Writes and syncs everything up to the last applied entry, and resolves with that entry's position. */
  async flush(): Promise<StatePosition> {
    const { index, term, confState } = this.consistentIndex;
    const { clusterVersion } = this.clusterStore;
    const members = { members: this.membership.list(), removedIds: this.membership.removedIds() };
    this.consistentIndex.save(this.#backend);
    await this.#backend.forceCommit();
    return { index, term, confState, known: { ...members, ...(clusterVersion && { clusterVersion }) } };
  }

  /**
   * Copies the database as of the last applied entry, and returns it with that entry's index, term and configuration.
   * Resolves when this state is durable. Entries are still applied in the meantime. Rejects if the database is damaged.
   */
  async copy(options?: CopyOptions): Promise<StateCopy> {
    this.damage.requireNone();
    return Backend.atCommit(
      () => this.#backend,
      () => this.#copyNow(options),
    );
  }

  async #copyNow(options: CopyOptions | undefined): Promise<StateCopy> {
    const flushed = this.flush();
    // This may fail before anything awaits it; the copy then fails too.
    flushed.catch(() => {});
    const { clock, measures } = this.#options;
    const startedMs = clock.monotonicMs();
    const onClose = () => measures.databaseCopies.observe((clock.monotonicMs() - startedMs) / 1000);
    // In the same turn, so that no entry is applied between the commit and the copy.
    const database = await this.#backend.database.copy(onClose, options);
    return { ...(await flushed), database };
  }

  /**
   * Rewrites the database without its free pages, first to a file at `tempPath`. Calls run one after another, and wait
   * for a switch to a leader's database to finish.
   */
  async defragment(tempPath: string): Promise<DefragmentResult> {
    for (;;) {
      const underWay = this.#replaced ?? this.#defragmented;
      if (underWay) {
        await underWay;
        continue;
      }
      const { database } = this.#backend;
      const defragmentation = database.defragment({
        clock: this.#options.clock,
        turns: this.store.sharing.turns,
        tempPath,
      });
      this.#defragmented = defragmentation
        .catch(() => {})
        .then(() => {
          this.#defragmented = undefined;
        });
      try {
        return await defragmentation;
      } catch (error) {
        if (this.#replaced === undefined && database === this.#backend.database) throw error;
      }
    }
  }

  /**
   * Switches to the database of a leader's snapshot, which `putInPlace` moves to `path`, and discards the old one. With
   * the result of its check, the file is not read again.
   */
  async replace(path: string, putInPlace: () => Promise<void>, checked?: CheckedDatabase): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#replaced = promise;
    try {
      // Otherwise a defragmentation of the old database could overwrite the new one.
      await this.#backend.database.releasePath();
      await putInPlace();
      await this.#switchTo(path, checked);
    } finally {
      this.#replaced = undefined;
      resolve();
    }
  }

  async #switchTo(path: string, checked: CheckedDatabase | undefined): Promise<void> {
    const old = this.#backend;
    const keys = checked?.keys ?? new RestoredKeys();
    const database = await openDatabase(path, this.#options, checked?.scan ?? keys, this.damage);
    await closedOnError(database, async () => {
      await this.#options.failpoints?.hit('applyAfterOpenSnapshot');
      const backend = openBackend(database, this.consistentIndex, this.#options, this.#delegate);
      // A commit meanwhile would give it the index of the old database.
      const allowCommits = backend.beginChange();
      const leases = await Lessor.read(backend, this.lessor.minTtlSeconds, this.store.sharing);
      // All in one turn, or a request could see one database's keys with the other's permissions.
      const onSwitch = () => {
        // First, because it may refuse the database.
        this.clusterStore.restore(backend, this.membership);
        this.consistentIndex.leave(old);
        this.consistentIndex.restore(backend);
        allowCommits();
        this.#backend = backend;
        this.#attach(backend);
        this.lessor.restore(backend, leases);
        this.auth.restore(backend);
        this.alarms.restore();
      };
      await this.store.restore(backend, keys, { leases, onSwitch });
    });
    // Closed last, because reads continue on the old database until the store has switched.
    old.abandon();
    await old.database.close();
    this.damage.clear();
  }

  /** Discards all uncommitted changes after a failure. They are still in the log. */
  halt(): void {
    this.#backend.halt();
  }

  /**
   * Commits all changes, unless the state was halted, and closes the database, so that it can be opened again in this
   * process.
   */
  async close(): Promise<void> {
    this.watchHub.close();
    this.lessor.close();
    if ('revokeAll' in this.tokens) this.tokens.revokeAll();
    await this.store.close();
    try {
      // Otherwise the index of entries that changed nothing would not be recorded.
      this.consistentIndex.save(this.#backend);
      await this.#backend.close();
    } finally {
      await this.#backend.database.close();
    }
  }
}

/**
 * Runs an action on a newly opened database. Closes the database if the action fails, so that it can be opened again in
 * this process.
 */
async function closedOnError<T>(database: Database, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    await database.close().catch(() => {});
    throw error;
  }
}

function openDatabase(
  path: string,
  options: StateOptions,
  scan: OpeningScan,
  damage: DatabaseDamage,
): Promise<Database> {
  const databaseOptions = {
    disk: options.disk,
    path,
    onDamage: (error: Error) => damage.report({ kind: 'pages', problem: problemIn(error) }),
    commitMeasures: {
      clock: options.clock,
      rebalances: options.measures.commitRebalances,
      spills: options.measures.commitSpills,
      writes: options.measures.commitWrites,
    },
    ...(options.failpoints ? { failpoints: options.failpoints } : {}),
    ...(options.unsafeNoFsync ? { noSync: true } : {}),
    ...(options.databaseCacheBytes ? { cacheBytes: options.databaseCacheBytes } : {}),
  };
  return Database.open(databaseOptions, scan);
}

function openBackend(
  database: Database,
  consistentIndex: ConsistentIndex,
  options: StateOptions,
  delegate: StateDelegate,
): Backend {
  const { batchIntervalMs, batchOperationsMax, measures } = options;
  return new Backend({
    database,
    clock: options.clock,
    ...(batchIntervalMs ? { batchIntervalMs } : {}),
    ...(batchOperationsMax ? { batchOperationsMax } : {}),
    preCommit: (backend) => consistentIndex.save(backend),
    onFailure: (error) => delegate.fail(error),
    onCommit: (durationMs) => measures.commits.observe(durationMs / 1000),
    ...(options.failpoints ? { failpoints: options.failpoints } : {}),
  });
}

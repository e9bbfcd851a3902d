import { BackupWriter, DatabaseSource } from '@quorate/backup';
import { BackupVerifier } from '@quorate/backup/recover';
import { Database } from '@quorate/bbolt';
import { Backend, noLeases, Store } from '@quorate/mvcc-store';
import { type Disk, InvariantError, type Logger } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { DeleteRangeRequest, PutRequest } from '@quorate/protocol';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { outcome } from '../checks/backup-check.ts';
import { leaseKey } from '../checks/restored-content.ts';
import { ProcessClock } from '../cluster/process-clock.ts';
import { periodMs } from './calendar.ts';
import type { ClusterModel, Request } from './cluster-model.ts';
import type { World } from './world.ts';

/** All clusters of a run have the same peer URLs, and so the same id. */
const clusterId = '000000000000c1a5';
/** How many entries the log keeps in memory. */
const logEntries = 100;
/** A follower keeps changes at hand for this long, in milliseconds. */
const takeoverMs = periodMs;
/** A process has read its clock within this time after its start, in milliseconds. */
const firstTickMs = 2000;

/** A member's process, from its start to its end. */
export interface BackupProcess {
  readonly clock: ProcessClock;
  readonly writer: BackupWriter;
  readonly verifier: BackupVerifier;
  /** True times: of its start, of its last election, and of the target as the writer last listed it. */
  readonly startedMs: number;
  electedMs: number;
  listedMs: number;
  isLeader: boolean;
  isStopping: boolean;
}

/** A real store with its backups. The model's log takes the place of raft. */
export class BackedUpMember {
  readonly name: string;
  appliedIndex = 0;
  process: BackupProcess | undefined;
  /** `next`: it will apply the next put with another value. Otherwise the entry with which it did so. */
  wrongIndex: number | 'next' | undefined;
  /** Whether a comparison has shown that. */
  isOutvoted = false;
  readonly #world: World;
  readonly #model: ClusterModel;
  readonly #store: Store;
  /** Holds what the writer remembers. */
  readonly #disk = new SimulatedDisk();
  /** The last entry of the last segment that it has stored, and the true time of that. */
  #shipped = { to: 0, atMs: 0 };
  /** The last entries of segments that it has read when neither its log nor its disk said that they are its own. */
  readonly #unproven = new Set<number>();

  private constructor(world: World, model: ClusterModel, name: string, store: Store) {
    this.name = name;
    this.#world = world;
    this.#model = model;
    this.#store = store;
  }

  static async open(world: World, model: ClusterModel, name: string, database: Database): Promise<BackedUpMember> {
    const { clock, violations } = world;
    const backend = new Backend({ database, clock, onFailure: (error) => violations.addError('no exception', error) });
    const opening = Store.open({ backend, clock, compactionPauseMs: 1, leases: { ...noLeases, has: () => true } });
    const member = new BackedUpMember(world, model, name, await outcome(opening, clock));
    await member.#disk.makeDirectory('/data');
    return member;
  }

  /** A stopped member of `model` with a copy of this one's database, and of what `remembering` has on its disk. */
  async copy(model: ClusterModel, name: string, remembering: BackedUpMember = this): Promise<BackedUpMember> {
    const [{ clock }, disk, { appliedIndex }] = [this.#world, new SimulatedDisk(), this];
    const copying = async () => {
      await this.#store.backend.forceCommit();
      const copy = await this.#store.backend.database.copy();
      const chunks = [];
      for await (const chunk of copy.chunks()) chunks.push(Buffer.from(chunk));
      await writeFile(disk, '/db', Buffer.concat(chunks));
      return Database.open({ disk, path: '/db' });
    };
    const member = await BackedUpMember.open(this.#world, model, name, await outcome(copying(), clock));
    member.appliedIndex = appliedIndex;
    for (const file of await remembering.#disk.list('/data')) {
      await writeFile(member.#disk, `/data/${file}`, await readFile(remembering.#disk, `/data/${file}`));
    }
    return member;
  }

  get revision(): number {
    return this.#store.revision;
  }

  get origin(): string | undefined {
    return this.#model.origin;
  }

  get originId(): string {
    return this.#model.originId;
  }

  requestAt(index: number): Uint8Array | undefined {
    if (index <= this.appliedIndex - logEntries) return undefined;
    const { request, author } = this.#model.at(index);
    return Buffer.from(request.kind === 'nothing' ? '' : `${author} ${index}`);
  }

  async linearizableBarrier(): Promise<void> {}

  /** With `isFromSnapshot`, the process does not see the changes that the member has missed. */
  start(isFromSnapshot: boolean, members: readonly BackedUpMember[]): void {
    const world = this.#world;
    const { target, format, schedule, nowMs } = world;
    if (isFromSnapshot) this.catchUp();
    const random = world.random.fork(`${this.name} at ${nowMs}`);
    const clock = new ProcessClock(world.calendar, { rate: 1, offsetMs: random.below(1e6), wallOffsetMs: 0 });
    const store = this.#store;
    const memberId = this.name.slice(-2);
    const peers = {
      memberId,
      memberIds: () => ['m1', 'm2', 'm3'],
      suspects: () => (this.isOutvoted ? [memberId] : []),
      othersStamps: async () => members.filter((each) => each !== this).map((each) => each.process?.writer.stamps),
      confirm: async () => {
        if (world.isDegraded) throw new Error('no majority');
        return typeof this.wrongIndex !== 'number';
      },
    };
    const source = new DatabaseSource({ clusterId, store, log: this, peers });
    const isResponsible = () => process.isLeader && !this.isOutvoted;
    const common = { ...format, source, clock, logger: this.#logger(), isResponsible };
    const observed = target.reachedBy(clock, {
      onPut: (name) => this.#notePut(process, name),
      onGet: (name) => this.#noteGet(name),
      onRemove: (names) => this.#noteRemoval(names),
      onList(prefix, atMs) {
        if (prefix === `${clusterId}/`) process.listedMs = atMs;
      },
    });
    const memory = { disk: this.#disk, path: '/data/backup-place' };
    const writer = new BackupWriter({ ...common, ...schedule, random, memory, target: observed });
    const verifier = new BackupVerifier({
      ...common,
      store,
      clusterId,
      target: target.reachedBy(clock, {
        onPut: (name) => name.includes('/verified/') && world.verifiedMs.set(this.#model, world.nowMs),
      }),
      everyMs: world.verifyEveryMs,
      disk: new SimulatedDisk(),
      folder: '/verified',
      requireSpace() {},
    });
    const times = { startedMs: nowMs, electedMs: nowMs, listedMs: 0 };
    const process: BackupProcess = { clock, writer, verifier, ...times, isLeader: false, isStopping: false };
    this.process = process;
    writer.start();
    verifier.start();
    this.catchUp();
  }

  kill(): void {
    this.process?.clock.kill();
    this.process = undefined;
  }

  catchUp(): void {
    for (; this.appliedIndex < this.#model.lastIndex; this.appliedIndex++) {
      this.#apply(this.#model.at(this.appliedIndex + 1).request);
    }
  }

  #apply(request: Request): void {
    const store = this.#store;
    if (request.kind === 'put') {
      const { key, lease } = request;
      const value = this.wrongIndex === 'next' ? 'wrong' : request.value;
      if (this.wrongIndex === 'next') this.wrongIndex = this.appliedIndex + 1;
      store.put(PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value), lease }));
    } else if (request.kind === 'delete') {
      allAtOnce(
        store.deleteRangeSliced(DeleteRangeRequest.create({ key: Buffer.from(request.key) })) as Computation<unknown>,
      );
    } else if (request.kind === 'grant') store.backend.put('lease', leaseKey(request.lease), request.record);
    else if (request.kind === 'revoke') {
      const [key, rangeEnd] = [Buffer.from(`events/${request.lease}/`), Buffer.from(`events/${request.lease}0`)];
      allAtOnce(store.deleteRangeSliced(DeleteRangeRequest.create({ key, rangeEnd })) as Computation<unknown>);
      store.backend.delete('lease', leaseKey(request.lease));
    } else if (request.kind === 'access') {
      const { bucket, name, value } = request;
      if (value === undefined) store.backend.delete(bucket, Buffer.from(name));
      else store.backend.put(bucket, Buffer.from(name), Buffer.from(value));
    } else if (request.kind === 'compact') store.compact(request.revision);
  }

  async #noteGet(name: string): Promise<void> {
    const [, timeline = '', folder, rest = ''] = name.split('/');
    if (folder !== 'segments') return;
    const [, , revision = 0, step = 0] = rest.split('-').map(Number);
    const to = this.#model.indexOf({ revision, step });
    const lastRequest = this.#model.entries.findLastIndex(({ request }, at) => at <= to && request.kind !== 'nothing');
    if (lastRequest > this.appliedIndex - logEntries) return;
    const remembered = await readFile(this.#disk, '/data/backup-place.state').catch(() => '');
    if (!Buffer.from(remembered).includes(timeline)) this.#unproven.add(to);
  }

  /** Tells the model whose timeline it is, and whether the process can know when and how the changes were made. */
  #notePut(process: BackupProcess, name: string): void {
    const { owners, writers, unmarked, overlapping, tainted, violations, trace, target, nowMs } = this.#world;
    const model = this.#model;
    const [, timeline = '', folder, rest = ''] = name.split('/');
    if (folder === undefined) return;
    trace.tell(this.name, () => `stores ${timeline.slice(-8)}/${folder}/${rest.replace(/^0+/, '')}`);
    if (rest.startsWith('suspect-')) {
      // The note says nothing about what other members have stored.
      const tag = rest.slice('suspect-'.length);
      for (const names of [unmarked, overlapping]) {
        for (const each of names) if (each.includes(timeline) && each.slice(-8).startsWith(tag)) names.delete(each);
      }
      target.damagedMs = nowMs;
      return;
    }
    const owner = owners.get(timeline) ?? model;
    owners.set(timeline, owner);
    // Until one of them notices, a clone cannot be told from its original.
    if (owner.lastSharedWith(model) < 0) {
      violations.add('a timeline has one cluster', `${this.name} stores ${name} of ${owner.name}`);
    }
    if (rest.startsWith('unconfirmed-')) this.#world.count('unconfirmed base backups');
    if (folder === 'notes') return;
    writers.set(rest.slice(-8), model);
    const wrongIndex = typeof this.wrongIndex === 'number' ? this.wrongIndex : Number.POSITIVE_INFINITY;
    if (name.endsWith('.last') && Number(rest.split('-')[1]) >= wrongIndex) {
      const [, , runMs = ''] = rest.split('-');
      const note = `${clusterId}/${timeline}/notes/unconfirmed-${runMs.padStart(13, '0')}${rest.slice(-8)}`;
      if (!target.objects.has(note)) {
        violations.add('only confirmed base backups count', `${this.name} stores ${name} with a wrong value`);
      }
      tainted.add(timeline);
    }
    if (folder !== 'segments') return;
    this.#world.storedMs.set(model, nowMs);
    const [revision = 0, step = 0, toRevision = 0, toStep = 0] = rest.split('-').map(Number);
    const [after, to] = [model.indexOf({ revision, step }), model.indexOf({ revision: toRevision, step: toStep })];
    if (wrongIndex <= to) {
      (after < wrongIndex ? unmarked : overlapping).add(name);
      tainted.add(timeline);
    }
    const madeMs = model.entries[after + 1]?.atMs ?? Number.POSITIVE_INFINITY;
    // After damage, a writer goes back to changes that it has stored and forgotten.
    const knowsFromMs = Math.max(process.startedMs + firstTickMs, process.electedMs - takeoverMs, target.damagedMs);
    // A merge stores again what the process has just stored.
    const isMerged = this.#shipped.to === to && this.#shipped.atMs > Math.max(process.startedMs, target.damagedMs);
    // Without proof, the users and leases so far may be a clone's, so the writer stores all of its own.
    const continuesDoubt = (step === 0 && model.isInDoubt(after)) || this.#unproven.has(after);
    if ((madeMs <= knowsFromMs || continuesDoubt) && !isMerged) {
      for (const each of this.#world.models) if (after <= each.lastSharedWith(model)) each.doubts.push({ after, to });
    }
    this.#shipped = { to, atMs: this.#world.nowMs };
  }

  /** Under a size limit, a cluster may remove what another one believes to have. */
  #noteRemoval(names: readonly string[]): void {
    const { owners, schedule, target, trace, nowMs } = this.#world;
    trace.tell(this.name, () => `removes ${names.length} objects`);
    const isForeign = names.some((name) => owners.get(name.split('/')[1] ?? '') !== this.#model);
    if (isForeign && schedule.sizeBytesMax !== undefined) target.damagedMs = nowMs;
  }

  #logger(): Logger {
    const say: Logger['warn'] = (message, { error = '', reason = '' } = {}) => {
      // Jobs retry after any error.
      if (error instanceof InvariantError) this.#world.violations.addError('no exception', error);
      this.#world.trace.tell(this.name, () => `${message} ${error}${reason}`);
    };
    return { debug: say, info: say, warn: say, error: say };
  }
}

async function readFile(disk: Disk, path: string): Promise<Uint8Array> {
  const file = await disk.open(path, 'read');
  const content = new Uint8Array(await file.size());
  await file.read(content, 0);
  await file.close();
  return content;
}

async function writeFile(disk: Disk, path: string, content: Uint8Array): Promise<void> {
  const file = await disk.open(path, 'create');
  await file.write(content, 0);
  await file.close();
}

import { createHash } from 'node:crypto';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { assert, makeDurableDirectory, Periodic, parentOf } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import { type ClusterMember, decodeMember, encodeMember } from '@quorate/snapshot/cluster';
import { readFile, writeDurably } from '@quorate/snapshot/files';
import type { Damage } from '../state/database-damage.ts';
import { MemberError } from '../state/member-error.ts';
import type { MemberState } from '../state/member-state.ts';
import type { BootOptions } from './boot-options.ts';
import type { DataLayout } from './data-layout.ts';
import type { Origin } from './origin.ts';
import {
  type DatabaseCopyNote,
  type DatabaseEvent,
  type DatabaseNotes,
  type DatabaseStatus,
  type Doubt,
  databaseAfter,
  databaseStatusOf,
  type LogEvent,
  type LogNotes,
  type LogStatus,
  logAfter,
  logStatusOf,
} from './statuses.ts';

const dayMs = 24 * 3_600_000;

/** Pause before a running member repeats a write of its notes that has failed, in milliseconds. */
const retryMs = 5_000;

/** What the log and the database cannot show, besides their statuses. */
interface OtherNotes {
  /** Earlier releases noted where `db.fetched` came from. It is dropped. */
  readonly donor?: string | undefined;
  /** The member that this one has asked to replace, as JSON. Its successor has never run on this disk. */
  readonly replacing?: string | undefined;
  /** Where the cluster's data comes from, as far as the log does not show it. */
  readonly origin?: Origin | undefined;
  /** Why the member has given way to another cluster. It must not start. */
  readonly yielded?: string | undefined;
  /** The peer URLs of the members that a forced start has removed, by id, until the cluster has another voter. */
  readonly leftBehind?: Readonly<Record<string, readonly string[]>> | undefined;
  /** Whether its last start had `--force-new-cluster`, which then does nothing more. */
  readonly hadForceFlag?: true | undefined;
  /** The list that `--update-peer-urls` has stored, as JSON. */
  readonly updatedTo?: string | undefined;
  /** Where members had other data, by id, while no majority has said who is right. */
  readonly disputed?: Readonly<Record<string, readonly DisputedNote[]>> | undefined;
}

/** The keys in a range of revisions, or a whole part of the data. */
interface DisputedNote {
  readonly from: number;
  readonly to: number;
  readonly part?: 'keys' | 'users' | 'leases';
}

interface Notes extends LogNotes, DatabaseNotes, OtherNotes {
  /** Cluster, member and origin. A restore or a replacement changes it, and voids the notes on log and database. */
  readonly owner?: string | undefined;
}

export type RecoveryOptions = Pick<BootOptions, 'disk' | 'clock' | 'logger' | 'forceNewCluster'>;

/**
 * The member's recovery state, kept in `member/recovery`: a line of JSON and its SHA-256. The file is replaced
 * atomically. Earlier releases kept three notes in files of
 * their own, which the first change absorbs. A change counts at once in memory, and its promise resolves when it
 * is durable. Repairs are counted apart, in `member/repairs`, because operators are told to delete that file.
 */
export class RecoveryState {
  readonly path: string;
  readonly repairsPath: string;
  readonly #options: RecoveryOptions;
  readonly #legacyPaths: readonly string[];
  readonly #timers: Periodic;
  #notes: Notes = {};
  #log = logStatusOf({});
  #repairs: readonly (readonly [wallMs: number, index: number])[] = [];
  #written: Promise<void> = Promise.resolve();
  /** False until the member runs, because a start that cannot write ends, and while a retry is due. */
  #mayRetry = false;

  constructor(options: RecoveryOptions, { dataDirectory, memberDirectory, databasePath }: DataLayout) {
    this.#options = options;
    this.#timers = new Periodic(options.clock);
    this.path = `${memberDirectory}/recovery`;
    this.repairsPath = `${memberDirectory}/repairs`;
    this.#legacyPaths = [`${databasePath}.copied`, `${databasePath}.diverged`, `${dataDirectory}/replacing`];
  }

  /** Reads the notes, and changes no file. With the identity of a log, it ignores those on another one. */
  async load(log?: {
    readonly clusterId: bigint;
    readonly memberId: bigint;
    readonly fingerprint?: string | undefined;
  }): Promise<this> {
    const [text, copied, diverged, replacing] = await Promise.all([this.path, ...this.#legacyPaths].map(this.#read));
    const own = log && `${hexId(log.clusterId)} ${hexId(log.memberId)} ${log.fingerprint ?? '-'}`;
    const [json = '', hash] = text?.split('\n') ?? [];
    // We cannot know what an unreadable file has recorded. Assume that the log is incomplete and the database a wrong
    // copy, so that the member neither votes blindly nor donates.
    const unreadable = { copy: {}, wrong: { problem: 'the notes on it are damaged', trusted: [] }, doubt: 'unchecked' };
    let notes: Notes = text === undefined ? {} : hash === hashOf(json) ? JSON.parse(json) : unreadable;
    if (own && (notes.owner ?? own) !== own) notes = { replacing: notes.replacing };
    const [, owner = own, ids = '', problem = 'its content is wrong'] =
      /^([\da-f]+ [\da-f]+ \S+)\n([\da-f ]*)\n(.*)\n/.exec(diverged ?? '') ?? [];
    this.#notes = {
      ...(copied !== undefined && { copy: {} }),
      ...(diverged !== undefined &&
        owner === (own ?? owner) && { wrong: { problem, trusted: ids.match(/\w+/g) ?? [] } }),
      ...(replacing !== undefined && { replacing }),
      ...migrated(notes),
      donor: undefined,
      owner: own ?? notes.owner,
    };
    this.#log = logStatusOf(this.#notes);
    return this;
  }

  get notes(): Notes {
    return this.#notes;
  }

  get log(): LogStatus {
    return this.#log;
  }

  get database(): DatabaseStatus {
    return databaseStatusOf(this.#notes);
  }

  changeLog(event: LogEvent): Promise<void> {
    const { name: _name, ...notes } = logAfter(this.#log, event);
    return this.#store(notes);
  }

  changeDatabase(event: DatabaseEvent, others?: OtherNotes): Promise<void> {
    const { name: _name, ...notes } = databaseAfter(this.database, event);
    return this.#store({ ...notes, ...others });
  }

  /** Voids what was noted about an earlier log and database in the same place. */
  beginAgain(doubt?: Doubt): Promise<void> {
    const voided = {
      copy: undefined,
      wrong: undefined,
      acknowledged: undefined,
      origin: undefined,
      yielded: undefined,
      leftBehind: undefined,
    };
    return this.#store({ ...voided, disputed: undefined, isNew: true, doubt });
  }

  note(changes: OtherNotes): Promise<void> {
    return this.#store(changes);
  }

  #store(changes: Notes): Promise<void> {
    if (this.#timers.isStopped) return Promise.reject(new MemberError('stopped'));
    this.#notes = { ...this.#notes, ...changes };
    this.#log = logStatusOf(this.#notes);
    const { owner: _owner, ...notes } = this.#notes;
    const json = JSON.stringify(notes) === '{}' ? undefined : JSON.stringify(this.#notes);
    const written = this.#written.then(async () => {
      if (json) await this.#write(this.path, `${json}\n${hashOf(json)}\n`);
      for (const path of json ? this.#legacyPaths : [...this.#legacyPaths, this.path]) {
        if ((await this.#options.disk.kind(path)) === undefined) continue;
        await this.#options.disk.remove(path);
        await this.#options.disk.syncDirectory(parentOf(path));
      }
    });
    this.#written = written.catch((error) => void (this.#mayRetry && this.#retry(error)));
    return written;
  }

  async #retry(error: unknown): Promise<void> {
    this.#options.logger.warn('cannot record the state of the database', { path: this.path, error: String(error) });
    this.#mayRetry = false;
    await this.#timers.pause(retryMs);
    this.#mayRetry = true;
    await this.#store({}).catch(() => {});
  }

  /** Refuses later changes. A late response of a peer must not overwrite the notes of the next start. */
  close(): Promise<void> {
    this.#timers.stop();
    return this.#written;
  }

  /** Resolves when nothing is being written. */
  idle(): Promise<void> {
    return this.#written;
  }

  /** Defined while the database is an unconfirmed copy. Each copy is another object. */
  get copy(): DatabaseCopyNote | undefined {
    return this.#notes.copy;
  }

  /** Call it before another member's database takes the place of this one's. */
  noteCopy(revision?: number): Promise<void> {
    return this.changeDatabase({ kind: 'copied', copy: { revision } });
  }

  /**
   * Call it with the `copy` from before a comparison that has confirmed the data. From then on the database counts as
   * an opinion of its own, and a later repair may delete what was set aside.
   */
  async confirm(copy: object | undefined): Promise<void> {
    if (copy !== undefined && copy === this.copy) await this.changeDatabase({ kind: 'confirmed' });
  }

  /** What was noted about the keys of the database. */
  async readDamage(): Promise<Damage | undefined> {
    const { name, wrong } = this.database;
    const majority = name === 'outvoted' && wrong && { trustedIds: wrong.trusted.map((id) => BigInt(`0x${id}`)) };
    return wrong && { kind: 'content', problem: `${wrong.problem} (noted in ${this.path})`, ...majority };
  }

  async forgetDamage(): Promise<void> {
    if (this.#notes.wrong) await this.changeDatabase({ kind: 'cleared' });
  }

  get replacing(): ClusterMember | undefined {
    return this.#notes.replacing === undefined ? undefined : decodeMember(this.#notes.replacing);
  }

  noteReplacing(lost: ClusterMember | undefined): Promise<void> {
    return this.note({ replacing: lost && encodeMember(lost) });
  }

  /** Reports the damage that was known before this start, and from now on records what the member finds. */
  async follow({ state }: { readonly state: MemberState }): Promise<void> {
    const { logger, forceNewCluster } = this.#options;
    // The operator has chosen this database, and there is no other.
    const isAlone = forceNewCluster || state.membership.list().length === 1;
    const known = await this.readDamage();
    if (known && !isAlone) state.damage.report(known);
    else if (known) {
      logger.warn('the only member continues with a database that was damaged', { error: known.problem });
      await this.forgetDamage();
    }
    const { copy } = this;
    const { revision } = state.store;
    if (copy && copy.revision === undefined) await this.changeDatabase({ kind: 'copied', copy: { ...copy, revision } });
    if (this.#notes.replacing) await this.noteReplacing(undefined);
    assert(!this.#notes.wrong || !!state.damage.found, 'damage does not spread: a noted verdict is in force');
    state.damage.onChange(() => {
      const { found, isOutvoted } = state.damage;
      const wrong = found?.kind === 'content' && {
        problem: found.problem,
        trusted: found.trustedIds?.map(hexId) ?? [],
      };
      const kind = isOutvoted ? 'outvoted' : 'found-wrong';
      (wrong ? this.changeDatabase({ kind, wrong }) : this.forgetDamage()).catch(() => {});
    });
    this.#mayRetry = true;
  }

  /** The repairs of the last 24 hours, as of the last call of `countRepairs`. The clock may have been set back. */
  get recentRepairs(): readonly (readonly [wallMs: number, index: number])[] {
    return this.#repairs.filter(([wallMs]) => Math.abs(this.#options.clock.wallMs() - wallMs) < dayMs);
  }

  /** Reads the repairs, and adds one at this index. One that is continued after a crash counts once. */
  async countRepairs(index?: number, isContinued = false): Promise<number> {
    const lines = (await this.#read(this.repairsPath))?.matchAll(/^(-?\d+) (\d+)$/gm) ?? [];
    this.#repairs = [...lines].map(([, wallMs, at]) => [Number(wallMs), Number(at)]);
    if (index !== undefined && !(isContinued && this.#repairs.at(-1)?.[1] === index)) {
      this.#repairs = [...this.recentRepairs, [Math.round(this.#options.clock.wallMs()), index]];
      await this.#write(this.repairsPath, this.#repairs.map((repair) => `${repair.join(' ')}\n`).join(''));
    }
    return this.recentRepairs.length;
  }

  readonly #read = async (path: string): Promise<string | undefined> => {
    const { disk } = this.#options;
    return (await disk.kind(path)) === 'file' ? new TextDecoder().decode(await readFile(disk, path)) : undefined;
  };

  async #write(path: string, text: string): Promise<void> {
    await makeDurableDirectory(this.#options.disk, parentOf(path));
    await writeDurably(this.#options.disk, parentOf(path), path, new TextEncoder().encode(text));
  }
}

/** Up to 0.4, a member noted the cluster that it had given way to, and whom a forced start had overruled. */
function migrated(stored: Notes & { firstCluster?: string; overruled?: unknown; isForced?: unknown }): Notes {
  const { firstCluster, overruled, isForced, ...notes } = stored;
  const found = `this member has founded a second cluster, but is a member of a cluster with ${firstCluster}`;
  const advice = adviceOf({ key: 'two-clusters/founder', member: 'this member', id: 'NAME' });
  return {
    ...(firstCluster !== undefined && { yielded: `${found}. ${advice}` }),
    ...(overruled || isForced ? { origin: { kind: 'forced' } } : {}),
    ...notes,
  };
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

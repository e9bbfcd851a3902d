import { assert } from '@quorate/ports';
import { type RestoreMarker, readRestoreMarker } from '@quorate/snapshot/cluster';
import { hasWal } from '@quorate/wal';
import { FatalMemberError, mismatchAdvice } from '../state/member-error.ts';
import type { StateDelegate } from '../state/member-state.ts';
import type { BootedLog, MemberDirectory, MemberFiles } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';
import { type DataLayout, dataLayout } from './data-layout.ts';
import { type Action, decide, type Found } from './decide.ts';
import { inspect, inspectFailure, inspectWithoutLog, withoutRestore } from './findings.ts';
import { successorOfFounder, successorOfRemoved } from './join/bootstrap.ts';
import type { InitialCluster, MemberBootstrap } from './join/joiner.ts';
import { Rejoin } from './join/rejoin.ts';
import { setAside } from './join/set-aside.ts';
import { requireFinishedRestore } from './matching-files.ts';
import { openFiles } from './open-files.ts';
import { type BootedMember, type Outcome, openState } from './open-state.ts';
import { RecoveryState } from './recovery-state.ts';
import { fetchWithPatience } from './repair/fetch-database.ts';
import { installDatabase } from './repair/install-database.ts';
import { adoptDatabase, logFromDatabase } from './uneven-copy.ts';

/**
 * Looks at a member's files, and does what `decide` says until the member can run. Rejects with a FatalMemberError, or
 * with the error of a damaged file.
 */
export async function bootMember(options: BootOptions, delegate: StateDelegate): Promise<BootedMember> {
  const boot = new Boot(options, delegate);
  try {
    for (let found = await boot.look(); ;) {
      options.signal.throwIfAborted();
      const { action, reason } = decide(found);
      const { booted, ...changes } = await boot.actions[action](found, reason);
      if (booted) return { ...booted, refusal: boot.refusal };
      found = { ...found, ...changes };
    }
  } catch (error) {
    await boot.close();
    throw error;
  }
}

class Boot {
  /** Why the others will not replace the member, if it goes on without that. */
  refusal: string | undefined;
  #options: BootOptions;
  readonly #delegate: StateDelegate;
  readonly #directory: MemberDirectory;
  /** Defined while the log is open. */
  #files: MemberFiles | undefined;
  /** Defined once the member has turned to the others for an identity. */
  #rejoin: Rejoin | undefined;
  #initial: Promise<InitialCluster> | undefined;
  #successor: MemberBootstrap | undefined;
  #hasFetched = false;
  /** Whether the others have confirmed that an unattended restore is this member's first start. */
  #usesRestore = false;

  constructor(options: BootOptions, delegate: StateDelegate) {
    const layout = dataLayout(options.dataDirectory, options.walDirectory);
    this.#options = options;
    this.#delegate = delegate;
    this.#directory = { layout, recovery: new RecoveryState(options, layout) };
  }

  /** No action checks what the table has decided, so a row takes effect as it is written. */
  readonly actions: Record<Action, (found: Found, reason: string) => Promise<Outcome>> = {
    start: () => openState(this.#options, this.#open, this.#delegate),
    'start-with-doubt': async (found, reason) => {
      await this.#doubtLog();
      // The keys that were wrong are gone.
      if (found.database === 'none') await this.#open.recovery.forgetDamage();
      return this.actions.start(found, reason);
    },
    stop: async (found, reason) => {
      const refusal = this.#rejoin?.refusal(found, reason);
      throw refusal ?? stopError(this.#options, this.#directory.layout, this.#files?.log, found, reason);
    },
    replay: async () => {
      await this.#doubtLog('copied');
      const log = await logFromDatabase(this.#open);
      if (log && this.#files) this.#files = { ...this.#files, log };
      return { database: log ? 'intact' : 'old' };
    },
    adopt: async () => {
      await this.#doubtLog('copied');
      return (await adoptDatabase(this.#open)) ? this.#lookAgain() : { log: 'short' };
    },
    fetch: async ({ problem }) => {
      this.#options.logger.error('the database is damaged', { error: problem });
      const refusal = await fetchWithPatience(this.#open);
      this.#hasFetched = true;
      return refusal ? { past: 'fetch-tried', problem: `${problem}; ${refusal}` } : { past: 'fetched' };
    },
    install: () => this.#install(),
    // The doubt comes first: once the copy is noted, a start that follows a crash does not judge the old database.
    'install-with-doubt': () => this.#doubtLog().then(() => this.#install()),
    bootstrap: async () => (await this.#others()).bootstrap(),
    'find-successor': async ({ past }) => {
      const find = past === 'removed' ? successorOfRemoved : successorOfFounder;
      this.#successor = await find(this.#options.joiner, this.#open.log);
      return { peers: this.#successor ? 'successor' : 'unknown' };
    },
    ask: async (found) => {
      // Flags that only a first start needs may have gone stale.
      const others = await this.#others().catch((error) =>
        found.log === 'outdated' ? undefined : Promise.reject(error),
      );
      if (!this.#files) await this.#directory.recovery.load();
      return this.#unlessChanged(found, (await others?.ask(found)) ?? { peers: 'unknown' });
    },
    wait: async (found, reason) => {
      const changes = await (await this.#others()).wait(found, reason);
      // A damaged log takes long to read, and `ask` follows.
      return found.log === 'none' ? this.#unlessChanged(found, changes) : changes;
    },
    'fall-back': async (found, reason) => {
      const why = this.#rejoin?.explain(found, reason) ?? reason;
      this.#options.joiner.logger.warn('this member is not replaced, and tries to catch up under its id', {
        reason: why,
      });
      if (['refused', 'unknown', 'unlisted'].includes(found.peers)) this.refusal = why;
      else await this.#rejoin?.rest();
      [this.#options, this.#rejoin] = [{ ...this.#options, autoReplace: false }, undefined];
      return { cause: undefined, ...(await this.look()), peers: 'unknown' };
    },
    replace: async (found) => (await this.#others()).replace(found),
    'set-aside': async (found, reason) => {
      const newId = (this.#successor ?? this.#rejoin?.identity)?.memberId;
      const oldId = this.#files?.log.memberId ?? this.#directory.recovery.replacing?.id;
      assert(!!newId && newId !== oldId, 'one log per id: a log is given up only with its id');
      await this.close();
      const paths = await setAside(this.#options.disk, this.#directory.layout);
      if (this.#successor) this.#options.joiner.logger.warn('set the files of the replaced member aside', { paths });
      else this.#options.joiner.logger.warn('set the damaged files aside', { paths, error: found.problem });
      if (found.past !== 'removed') return this.actions.join(found, reason);
      // One member has named the new id. Whether that has run is decided as for any empty directory.
      this.#successor = undefined;
      return this.#lookAgain();
    },
    join: async () => {
      const bootstrap = this.#successor ?? this.#rejoin?.identity ?? this.#options.bootstrap;
      this.#rejoin = undefined;
      await this.#settleRestore(bootstrap);
      // A disk may have been mounted while the member waited for the others.
      const found = await this.#lookAgain();
      if (found.log !== 'none' || found.database !== 'none') return found;
      this.#options = { ...this.#options, bootstrap };
      this.#files = await openFiles(this.#options, this.#directory, false);
      return { ...found, ...(await inspect(this.#options, this.#files)) };
    },
  };

  async look(): Promise<Found> {
    const options = this.#options;
    const { layout } = this.#directory;
    await this.close();
    await requireFinishedRestore(options.disk, layout);
    if (!(await hasWal(options.disk, layout.walDirectory))) return inspectWithoutLog(options, layout);
    if (await this.#unattendedRestore()) return withoutRestore(options, layout);
    if (this.#initial) this.#options.joiner.onFounding(false);
    try {
      this.#files = await openFiles(options, this.#directory, true);
    } catch (error) {
      return inspectFailure(options, layout, error);
    }
    const found = await inspect(options, this.#files);
    // The member has just run with this log, so it needs no position to check it against.
    const problem = found.log === 'short' ? undefined : options.repair?.damage?.problem;
    return problem ? { ...found, database: 'damaged', problem } : found;
  }

  async close(): Promise<void> {
    const wal = this.#files?.log.wal;
    this.#files = undefined;
    await wal?.close();
  }

  get #open(): BootOptions & MemberFiles {
    assert(this.#files !== undefined, 'a member starts or repairs itself only with its log');
    return { ...this.#options, ...this.#files };
  }

  async #others(): Promise<Rejoin> {
    this.#initial ??= this.#options.joiner.initialCluster();
    this.#rejoin ??= new Rejoin({ ...this.#options, ...this.#directory }, await this.#initial);
    return this.#rejoin;
  }

  /** Only a member with `--auto-replace` waits for all others before its first start. */
  async #unattendedRestore(): Promise<RestoreMarker | undefined> {
    const { disk, autoReplace, forceNewCluster } = this.#options;
    if (!autoReplace || forceNewCluster || this.#usesRestore) return undefined;
    const marker = await readRestoreMarker(disk, this.#directory.layout.memberDirectory);
    return marker?.isUnattended && marker;
  }

  /** Keeps an unattended restore if the member is a founder of its cluster, and otherwise sets it aside. */
  async #settleRestore({ state, memberId, fingerprint }: MemberBootstrap): Promise<void> {
    const marker = await this.#unattendedRestore();
    if (!marker) return;
    const isFounder = memberId === (await this.#initial)?.founding?.memberId;
    this.#usesRestore = state === 'new' || (isFounder && fingerprint === marker.fingerprint);
    if (this.#usesRestore) return;
    const paths = await setAside(this.#options.disk, this.#directory.layout);
    this.#options.joiner.logger.warn('set a restored snapshot aside, because the cluster has gone on since', { paths });
  }

  /** A disk may be mounted, or files put back, at any time. What the others have said was about the files before. */
  async #unlessChanged(before: Found, changes: Outcome): Promise<Outcome> {
    const found = await this.look();
    if (found.log === before.log && found.database === before.database) return changes;
    this.#rejoin = undefined;
    return { cause: undefined, ...found };
  }

  /** `copied` is for files that were restored in place, which show that only by not fitting together. */
  async #doubtLog(doubt?: 'copied'): Promise<void> {
    const { recovery } = this.#open;
    if (doubt || !recovery.log.doubt) await recovery.changeLog({ kind: 'doubted', doubt: doubt ?? 'unchecked' });
  }

  async #install(): Promise<Outcome> {
    const before = this.#open.log.hardState;
    const isInstalled = await installDatabase(this.#open, !this.#hasFetched);
    const found = isInstalled && (await this.#lookAgain());
    const { term, vote, commit } = this.#files?.log.hardState ?? before;
    assert(term > before.term || (term === before.term && vote === before.vote), 'repair keeps promises: the vote');
    assert(commit >= before.commit, 'repair keeps promises: the committed entries');
    return { ...found, past: this.#hasFetched ? 'fetch-tried' : 'none' };
  }

  /** The log and the database have changed on disk. */
  async #lookAgain(): Promise<Outcome> {
    const { repair } = this.#options;
    this.#options = { ...this.#options, repair: repair && { ...repair, damage: undefined } };
    return { cause: undefined, ...(await this.look()) };
  }
}

function stopError(
  { repair }: BootOptions,
  layout: DataLayout,
  log: BootedLog | undefined,
  found: Found,
  reason: string,
) {
  const { dataDirectory, walDirectory, databasePath } = layout;
  if (found.cause && !(repair && log)) return found.cause;
  if (!log) {
    const problem = `${databasePath} holds data, but there is no log in ${walDirectory}`;
    return new FatalMemberError(`${problem}: put the log back, or, ${mismatchAdvice}`);
  }
  const canRebuild = log.snapshot.index === 0 && found.log !== 'short' && found.database !== 'foreign';
  const sentences = [
    found.problem,
    `The member stops: ${reason}`,
    found.mount === 'unproven' &&
      `Check that the disk for ${dataDirectory} is mounted. If it is lost, also move ${walDirectory} away`,
    found.database === 'missing' && 'If you still have it, put the file back',
    canRebuild && `The log reaches back to the beginning, and rebuilds ${databasePath} if you move that away`,
    `I${mismatchAdvice.slice(1)}`,
    found.cause && 'Without a snapshot, `quoratectl snapshot salvage` makes one from damaged databases',
    repair?.restoreCommand && `To restore from the backups, run \`${repair.restoreCommand}\``,
  ];
  return new FatalMemberError(sentences.filter(Boolean).join('. '), { cause: found.cause });
}

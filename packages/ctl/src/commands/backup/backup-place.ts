import { rmSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import {
  type BackupError,
  type BackupTarget,
  type EncryptionKey,
  type OpenPoint,
  openPoint,
  openTarget,
  type PointQuery,
} from '@quorate/backup';
import { readKeyFile, storedWithinMs } from '@quorate/backup/catalog';
import type { EtcdClient } from '@quorate/client';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import { hex16 } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { askMember, type MemberBackups } from './ask-member.ts';
import { interruptible, stopIfInterrupted } from './interruptible.ts';
import { OwnerKeepingDisk } from './owner-keeping-disk.ts';
import { parseTime } from './parse-time.ts';

export const unconfirmedBase = 'an unconfirmed base backup: no majority of the members was found to have the same keys';

/** Where a command reads backups, and with which key. */
export interface BackupPlace {
  readonly target: BackupTarget;
  readonly key: EncryptionKey | undefined;
  readonly allowsUnencrypted: boolean;
  /** The restored cluster whose member has named the target. */
  readonly preferredClusterId?: string | undefined;
}

/** The given target, the one that `--from` names, or the one that a member tells, with the key in `--key-file`. */
export async function backupPlace(context: CommandContext, given = ''): Promise<BackupPlace> {
  const { flags } = context;
  const url = given || flags.string('from');
  const { to, restoredClusterId }: MemberBackups = url === '' ? await askMember(context) : { to: url };
  const target = await openTarget(to, { disk: new OwnerKeepingDisk(), loadS3: () => import('@quorate/backup-s3') });
  return {
    target,
    preferredClusterId: restoredClusterId,
    key: await readKeyFile('--key-file', flags.string('key-file')),
    allowsUnencrypted: flags.bool('allow-unencrypted'),
  };
}

/** The cluster that `--cluster` names, if it is given. */
export function chosenCluster({ flags }: CommandContext): Pick<PointQuery, 'clusterId'> {
  const clusterId = flags.string('cluster').toLowerCase();
  return clusterId === '' ? {} : { clusterId: clusterId.padStart(16, '0') };
}

/** The state that `--at`, `--revision` or `--point` names; the newest if none is given. */
export function chosenPoint(context: CommandContext, flag = 'at'): PointQuery {
  const { flags } = context;
  const given = (flag === 'at' ? ['at', 'revision', 'point'] : [flag]).filter((name) => flags.isGiven(name));
  // A variable without a value must not mean the newest state.
  const empty = given.find((name) => name !== 'revision' && flags.string(name) === '');
  if (empty !== undefined) throw badArguments(`--${empty} is empty`);
  const [name, other] = given.filter((each) => each !== 'revision' || flags.number(each) > 0);
  if (other !== undefined) throw badArguments(`give either --${name} or --${other}`);
  const cluster = { ...chosenCluster(context), ...(flags.bool('allow-suspect') && { allowsSuspect: true }) };
  if (name === undefined) return cluster;
  if (name === 'revision') return { ...cluster, revision: flags.number(name) };
  const text = flags.string(name);
  const isPoint = name === 'point' || (name === 'to' && /^[\da-f]{8}-\d+-\d+/.test(text));
  return isPoint ? { ...cluster, point: text } : { ...cluster, atMs: parseTime(text, Date.now()) };
}

/** Opens a recovery point in a temporary folder for `work`. Nothing of it remains, however the program ends. */
export async function withPoint<Result>(
  { io }: CommandContext,
  place: BackupPlace,
  query: PointQuery & Pick<Parameters<typeof openPoint>[0], 'dropsHistory' | 'onDamage'>,
  work: (opened: OpenPoint) => Promise<Result>,
): Promise<Result> {
  const folder = await mkdtemp(join(tmpdir(), 'quoratectl-backup-'));
  const remove = () => rmSync(folder, { recursive: true, force: true });
  process.once('exit', remove);
  using bar = new ProgressBar(io.stderr, 'reading the backup');
  try {
    const open = () =>
      openPoint({
        dropsHistory: true,
        onDamage: (error) => warnOfDamage(io, error),
        ...query,
        ...place,
        target: interruptible(place.target, io),
        disk: new NodeDisk(),
        clock: new NodeClock(),
        dataDirectory: join(folder, 'data'),
        onProgress: (done, total) => {
          stopIfInterrupted(io);
          bar.show(done, total);
        },
      });
    const opened = await onceStored(query, io, open);
    bar[Symbol.dispose]();
    warnOfDoubts(io, opened);
    // The open file stays readable.
    remove();
    return await work(opened).finally(() => opened.close());
  } finally {
    remove();
    process.off('exit', remove);
  }
}

/** A target may hold the backups of several clusters. */
export async function warnOfOtherCluster({ io }: CommandContext, opened: OpenPoint, client: EtcdClient): Promise<void> {
  const clusterId = hex16((await client.maintenance.status({ signal: io.interrupted })).header?.clusterId ?? 0n);
  if (opened.clusterId === clusterId) return;
  io.stderr.write(
    `warning: this backup is of cluster ${opened.clusterId}, and the endpoints are those of ${clusterId}\n`,
  );
}

export function warnOfDamage({ stderr }: CommandContext['io'], { message }: Error): void {
  stderr.write(`warning: ${message}; trying without it\n`);
}

/** Says so if values may be wrong, or another cluster may be meant. */
export function warnOfDoubts(
  { stderr }: CommandContext['io'],
  doubts: Pick<OpenPoint, 'isSuspect' | 'isUnconfirmed' | 'passedOver'>,
): void {
  const { isSuspect, isUnconfirmed, passedOver = [] } = doubts;
  for (const id of passedOver) {
    stderr.write(
      `warning: this is the state of a restored cluster. The target also has cluster ${id}, which may have writes that this one lacks. To choose it, add --cluster ${id}\n`,
    );
  }
  if (isUnconfirmed) stderr.write(`warning: this point needs ${unconfirmedBase}\n`);
  if (isSuspect) {
    stderr.write(
      'warning: a member that stored this point was later found to differ from the others, so some values may be wrong\n',
    );
  }
}

/** Repeats `open` while a time that has just passed is not stored yet. */
export async function onceStored<T>(
  { atMs }: PointQuery,
  io: CommandContext['io'],
  open: () => Promise<T>,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await open();
    } catch (error) {
      const isRecent = atMs !== undefined && atMs <= Date.now() && Date.now() < atMs + storedWithinMs;
      stopIfInterrupted(io);
      if (!isRecent || !isBackupError(error) || error.code !== 'unreachable') throw error;
      if (attempt === 1) io.stderr.write('Waiting until this time is stored, which may take half a minute\n');
      await setTimeout(1000);
    }
  }
}

/** The package for S3 may come with a copy of the class, so its name decides. */
function isBackupError(error: unknown): error is BackupError {
  return error instanceof Error && error.name === 'BackupError';
}

/** Shows the errors of backups as those of the command. */
export async function explained<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (isBackupError(error)) throw new CtlError(exitCode.error, error.message);
    throw error;
  }
}

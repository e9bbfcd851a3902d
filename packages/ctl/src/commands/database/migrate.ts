import type { Database } from '@quorate/bbolt';
import {
  clusterVersionOf,
  compareVersions,
  formatMinorVersion,
  formatVersion,
  parseVersion,
  type SemanticVersion,
} from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { tell } from '../../printing/tell.ts';
import { fileFailure } from '../snapshot/file-failure.ts';
import { databasePath, openDatabase } from './open-database.ts';
import { requiredVersion } from './required-version.ts';

const oldest: SemanticVersion = { major: 3, minor: 5, patch: 0 };
const newest: SemanticVersion = { major: 3, minor: 7, patch: 0 };
/** Since this version, the database contains its storage version. */
const firstRecorded: SemanticVersion = { major: 3, minor: 6, patch: 0 };

const storageVersionKey = Buffer.from('storageVersion');

/** `migrate --data-dir --target-version`: converts the storage to the format of another etcd version. */
export async function migrate(context: CommandContext): Promise<void> {
  const { flags } = context;
  const target = targetOf(flags.string('target-version'));
  const dataDirectory = flags.string('data-dir');
  try {
    const database = await openDatabase(context, databasePath(dataDirectory));
    try {
      await convert(context, database, target, `${dataDirectory}/member/wal`);
    } finally {
      await database.close();
    }
  } catch (error) {
    throw fileFailure(error);
  }
}

async function convert(
  context: CommandContext,
  database: Database,
  target: SemanticVersion,
  log: string,
): Promise<void> {
  const current = versionOf(database);
  const fields = { 'storage-version': formatMinorVersion(target) };
  if (compareVersions(current, target) === 0) {
    tell(context, `storage version up-to-date: ${formatVersion(target)}`, [
      { message: 'storage version up-to-date', fields },
    ]);
    return;
  }
  const obstacle = await obstacleTo(context, current, target, log);
  if (obstacle === undefined) {
    await setVersion(database, target);
    tell(
      context,
      `updated storage version from ${formatVersion(current)} to ${formatVersion(target)}`,
      stepsTo(current, target).map((version) => ({
        message: 'updated storage version',
        fields: { 'new-storage-version': formatVersion(version) },
      })),
    );
    return;
  }
  if (!context.flags.bool('force')) throw obstacle;
  await setVersion(database, target);
  const isRecorded = compareVersions(target, firstRecorded) >= 0;
  tell(context, `forced storage version ${formatVersion(target)}, although: ${obstacle.message}`, [
    { message: 'normal migrate failed, trying with force', fields: { error: obstacle.message } },
    {
      level: 'warn',
      message: isRecorded ? 'forcefully set storage version' : 'forcefully cleared storage version',
      ...(isRecorded ? { fields } : {}),
    },
  ]);
}

/** The storage version. A database that names none is from etcd 3.5, provided that it contains the term. */
function versionOf(database: Database): SemanticVersion {
  using transaction = database.beginRead();
  const text = Buffer.from(transaction.get('meta', storageVersionKey) ?? '').toString();
  if (text !== '') {
    const version = parseVersion(text);
    if (version === undefined) throw new CtlError(exitCode.error, `storage version ${text} is not known`);
    return clusterVersionOf(version);
  }
  if (transaction.get('meta', Buffer.from('term')) !== undefined) return oldest;
  throw new CtlError(
    exitCode.error,
    'missing term information',
    'Run the member with etcd 3.5 until it has taken a snapshot.',
  );
}

/** Why the storage cannot be converted; `undefined` if it can. */
async function obstacleTo(
  context: CommandContext,
  current: SemanticVersion,
  target: SemanticVersion,
  log: string,
): Promise<CtlError | undefined> {
  if (current.major !== target.major) {
    return new CtlError(
      exitCode.error,
      'cannot create migration plan: changing major storage version is not supported',
    );
  }
  if (compareVersions(current, newest) > 0 || compareVersions(target, newest) > 0) {
    const unknown =
      compareVersions(current, newest) > 0 ? current : { major: newest.major, minor: newest.minor + 1, patch: 0 };
    return new CtlError(
      exitCode.error,
      `cannot create migration plan: version "${formatVersion(unknown)}" is not supported`,
    );
  }
  if (compareVersions(target, current) > 0) return undefined;
  const required = await requiredVersion(log, (message) =>
    tell(context, `warning: ${message}`, [{ level: 'warn', message }]),
  );
  if (required === undefined || compareVersions(required, target) <= 0) return undefined;
  return new CtlError(
    exitCode.error,
    `cannot downgrade storage, WAL contains newer entries, as the target version (${formatVersion(target)}) is lower ` +
      `than the version (${formatVersion(required)}) detected from WAL logs`,
    'Let the member take a snapshot of its log first.',
  );
}

/** The versions after `current`, up or down to `target`. */
function stepsTo(current: SemanticVersion, target: SemanticVersion): SemanticVersion[] {
  const step = Math.sign(target.minor - current.minor);
  const count = Math.abs(target.minor - current.minor);
  return Array.from({ length: count }, (_, index) => ({
    major: target.major,
    minor: current.minor + step * (index + 1),
    patch: 0,
  }));
}

async function setVersion(database: Database, target: SemanticVersion): Promise<void> {
  using transaction = database.beginWrite();
  const meta = transaction.createBucketIfMissing('meta');
  if (compareVersions(target, firstRecorded) < 0) meta.delete(storageVersionKey);
  else meta.put(storageVersionKey, Buffer.from(formatVersion(target)));
  await transaction.commit();
}

function targetOf(text: string): SemanticVersion {
  const parts = text.split('.');
  if (parts.length !== 2) {
    throw badArguments(`wrong target version format, expected "X.Y", got ${JSON.stringify(text)}`);
  }
  const wrong = parts.find((part) => !/^\d+$/.test(part));
  const version = wrong === undefined ? parseVersion(text) : undefined;
  if (version === undefined) {
    throw badArguments(
      `failed to parse target version: strconv.ParseInt: parsing ${JSON.stringify(wrong ?? text)}: invalid syntax`,
    );
  }
  if (compareVersions(version, oldest) >= 0) return version;
  throw badArguments(
    `target version "${formatMinorVersion(version)}" not supported. Minimal "${formatMinorVersion(oldest)}"`,
  );
}

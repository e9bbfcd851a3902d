import { openTarget } from '@quorate/backup';
import { addressesOf } from '@quorate/go-net';
import { NodeDisk } from '@quorate/node-ports';
import type { Clock } from '@quorate/ports';
import { hasWal } from '@quorate/wal';
import { AuditLog } from '../audit/audit-log.ts';
import { authOptions } from '../auth/token-settings.ts';
import { openBackupStorage } from '../backup/open-backup-storage.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { verifyBootstrap } from '../identity/verify-bootstrap.ts';
import { openLogFile } from '../logging/open-log-output.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { MemberTls } from '../tls/member-tls.ts';
import { loadTracing, MemberTracing } from '../tracing/member-tracing.ts';
import { requireBindable } from './check-addresses.ts';
import { requireData, requireNoFileInTheWay, requireRunningDirectories } from './check-data.ts';
import {
  loadTls,
  rehearsePeerTls,
  requireBackupKey,
  requireLogs,
  requireStillListening,
  requireTokenKeys,
} from './check-settings.ts';
import type { Rehearsal } from './rehearsal.ts';
import { requirePermissions } from './require-permissions.ts';
import type { StartProblem } from './start-check.ts';

type Check = StartProblem['check'];

interface StartStep {
  /** Does it, in a start. */
  readonly take: ((...given: never[]) => unknown) | 'before the member is loaded' | 'in @quorate/member';
  /** Each rejects where the start would fail, and changes nothing. */
  readonly rehearse: readonly (readonly [Check, (rehearsal: Rehearsal) => Promise<unknown>])[];
}

/**
 * The steps in which a start depends on its configuration and its machine. The start takes them from here, and the
 * start check and `--check-config` rehearse all of them.
 */
export const startSteps = {
  permissions: {
    take: requirePermissions,
    rehearse: [['configuration', async ({ running }) => requirePermissions(running?.isInMemory ?? false)]],
  },
  log: {
    take: 'before the member is loaded',
    rehearse: [['files', ({ files, config }) => requireLogs(files, config.log.outputs)]],
  },
  tokens: {
    take: (config: ServerConfig, log: RootLogger) => authOptions(config, log.named('auth/token-settings.ts')),
    rehearse: [['keys', requireTokenKeys]],
  },
  backups: {
    take: openBackupStorage,
    rehearse: [
      ['configuration', requireTarget],
      ['keys', requireBackupKey],
    ],
  },
  tls: {
    take: (config: ServerConfig, log: RootLogger) => new MemberTls(config, log),
    rehearse: [
      ['certificates', (rehearsal) => loadTls(rehearsal, 'client')],
      ['certificates', rehearsePeerTls],
    ],
  },
  tracing: {
    take: async ({ tracing }: ServerConfig, log: RootLogger, clock: Clock) =>
      tracing && MemberTracing.open(tracing, clock, log.named('tracing/member-tracing.ts')),
    rehearse: [['configuration', async ({ config }) => config.tracing && loadTracing()]],
  },
  founders: {
    take: verifyBootstrap,
    rehearse: [['configuration', requireFounders]],
  },
  addresses: {
    // Before anything is written: a start that fails here must not leave a cluster behind that the next one would use.
    take: (config: ServerConfig) => requireBindable(config),
    rehearse: [['addresses', rehearseAddresses]],
  },
  data: {
    take: 'in @quorate/member',
    rehearse: [
      ['configuration', requireNoFileInTheWay],
      ['directories', requireRunningDirectories],
      ['files', requireData],
    ],
  },
  auditLog: {
    take: ({ auditLog }: ServerConfig, log: RootLogger) =>
      auditLog && new AuditLog(openLogFile(auditLog.path, auditLog.rotation), log.named('audit/audit-log.ts')),
    rehearse: [['files', ({ files, config }) => requireLogs(files, config.auditLog ? [config.auditLog.path] : [])]],
  },
} as const satisfies Record<string, StartStep>;

/** Resolves with the problems of all steps, also if a file system hangs. */
export async function rehearseSteps(rehearsal: Rehearsal): Promise<StartProblem[]> {
  const problems: StartProblem[] = [];
  for (const [check, work] of Object.values<StartStep>(startSteps).flatMap(({ rehearse }) => rehearse)) {
    await work(rehearsal).catch(({ message, cause }: Error) => {
      // etcd's text for token keys does not name the file.
      const detail = check === 'keys' && cause instanceof Error && !message.includes(cause.message);
      problems.push({ check, text: detail ? `${message}: ${cause.message}` : message });
    });
  }
  return problems;
}

/** Opening a target sends it nothing. */
async function requireTarget({ config: { backup } }: Rehearsal): Promise<void> {
  if (backup) await openTarget(backup.to, { disk: new NodeDisk(), loadS3: () => import('@quorate/backup-s3') });
}

async function rehearseAddresses({ config, files, running }: Rehearsal): Promise<void> {
  if (running) requireStillListening(running, config);
  await requireBindable(config, { config: running?.config, files });
}

/** A member that has a log ignores the flags for its first start. One that runs must have its log. */
async function requireFounders({ config, running }: Rehearsal): Promise<void> {
  if (running || config.discovery || (await hasWal(new NodeDisk(), config.walDir).catch(() => true))) return;
  await verifyBootstrap(config, addressesOf);
}

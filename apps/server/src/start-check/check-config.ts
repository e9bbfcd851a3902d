import { stat } from 'node:fs/promises';
import { openTarget } from '@quorate/backup';
import { addressesOf } from '@quorate/discovery/internal';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import { hasWal } from '@quorate/wal';
import type { ProgramPlan } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { verifyBootstrap } from '../identity/verify-bootstrap.ts';
import { requireBindable } from './check-addresses.ts';
import { loadTls, requireKeys, requireLogs, stepsInto } from './check-settings.ts';
import type { StartProblem } from './start-check.ts';
import { StartFiles } from './start-files.ts';

/** `--check-config`: the steps of the start check that need no running member. It may run beside one. */
export async function checkConfig(plan: Exclude<ProgramPlan, { action: 'print' }>) {
  const problems =
    plan.action === 'refuse' ? [{ check: 'configuration', text: plan.reason }] : await problemsOf(plan.config);
  // Those without advice are etcd's, and come at every start.
  const warnings = plan.notices.filter(
    ({ level, fields }) => level === 'warn' && (fields?.['what-to-do'] || fields?.key),
  );
  const stderr = [
    ...warnings.map(({ message, fields }) => `warning: ${message} ${JSON.stringify(fields)}\n`),
    ...problems.map(({ check, text }) => `${check}: ${text}\n`),
  ].join('');
  const stdout = problems.length === 0 ? 'A member can start with this configuration.\n' : '';
  return { stdout, stderr, exitCode: problems.length === 0 ? 0 : 1 };
}

async function problemsOf(config: ServerConfig): Promise<StartProblem[]> {
  const problems: StartProblem[] = [];
  const [step, files] = [stepsInto(problems), new StartFiles(new NodeClock())];
  await step('certificates', loadTls(files, config, 'client'));
  await step('certificates', loadTls(files, config, 'peer'));
  await step('keys', requireKeys(files, config));
  await step('files', requireLogs(files, config));
  await step('configuration', requireTarget(config));
  await step('configuration', requireFirstStart(config));
  await step('addresses', requireBindable(undefined, config));
  return problems;
}

/** Opening a target sends it nothing. */
async function requireTarget({ backup }: ServerConfig): Promise<void> {
  if (backup) await openTarget(backup.to, { disk: new NodeDisk(), loadS3: () => import('@quorate/backup-s3') });
}

/** A member that has a log ignores the flags for its first start. */
async function requireFirstStart(config: ServerConfig): Promise<void> {
  const found = await stat(config.dataDir).catch(() => undefined);
  if (found && !found.isDirectory()) throw new Error(`--data-dir ${config.dataDir} is not a directory`);
  if (config.discovery || (await hasWal(new NodeDisk(), config.walDir))) return;
  await verifyBootstrap(config, addressesOf);
}

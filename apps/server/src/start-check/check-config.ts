import { NodeClock } from '@quorate/node-ports';
import type { ProgramPlan } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { requireBindable } from './check-addresses.ts';
import { loadTls, requireKeys, requireLogs, stepsInto } from './check-settings.ts';
import type { StartProblem } from './start-check.ts';
import { StartFiles } from './start-files.ts';

/** `--check-config`: the steps of the start check that need no running member. It may run beside one. */
export async function checkConfig(plan: Exclude<ProgramPlan, { action: 'print' }>) {
  const problems =
    plan.action === 'refuse' ? [{ check: 'configuration', text: plan.reason }] : await problemsOf(plan.config);
  const stderr = problems.map(({ check, text }) => `${check}: ${text}\n`).join('');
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
  await step('addresses', requireBindable(undefined, config));
  return problems;
}

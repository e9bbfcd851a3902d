import { NodeClock } from '@quorate/node-ports';
import type { ProgramPlan } from '../config/read-config.ts';
import { StartFiles } from './start-files.ts';
import { rehearseSteps } from './start-steps.ts';

/** `--check-config`: rehearses the steps of a start. It may run beside the member. */
export async function checkConfig(plan: Exclude<ProgramPlan, { action: 'print' }>) {
  const problems =
    plan.action === 'refuse'
      ? [{ check: 'configuration', text: plan.reason }]
      : await rehearseSteps({ config: plan.config, files: new StartFiles(new NodeClock()) });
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

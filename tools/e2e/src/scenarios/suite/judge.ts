import { readFileSync } from 'node:fs';
import { inRepository } from '../../programs/repository.ts';
import type { Outcome, Scenario } from './scenario.ts';

/** The items under "What differs from etcd" in the reference, each on one line. */
export function listedDifferences(page = readFileSync(inRepository('docs/reference.md'), 'utf8')): string[] {
  const section = page.split(/^## /m).find((part) => part.startsWith('What differs from etcd')) ?? '';
  return section
    .split(/^- /m)
    .slice(1)
    .map((item) => item.replaceAll(/\s+/g, ' '));
}

/** What is wrong with the outcomes of a scenario, if anything. `theirs` is etcd's, if it has run. */
export function judge(
  { difference, etcdFails }: Omit<Scenario, 'run' | 'name'>,
  ours: Outcome,
  theirs?: Outcome,
  listed: readonly string[] = listedDifferences(),
): string | undefined {
  if (difference && !listed.some((item) => item.includes(difference.listedAs) && item.includes('because'))) {
    return `docs/reference.md does not list "${difference.listedAs}" with a reason`;
  }
  if (ours.failure !== undefined && !difference?.failsWith.test(ours.failure)) {
    return `Quorate fails: ${ours.failure}\n${ours.logs ?? ''}`;
  }
  if (ours.failure === undefined && difference) return 'Quorate passes: remove the listed difference';
  if (theirs?.failure === undefined || etcdFails) return undefined;
  return `etcd fails, so nothing was compared: ${theirs.failure}\n${theirs.logs ?? ''}`;
}

import { isInstance, type MemberGraph, needs } from './member-graph.ts';

/**
 * Returns what a program could reach in a release and cannot now, and what it has to pass now and did not have to then,
 * each by its shortest path from an entry point.
 */
export function lostMembers(released: MemberGraph, current: MemberGraph): readonly string[] {
  const lost = new Map<string, string>();
  const report = (id: string, path: string) => lost.set(id, lost.get(id) ?? path);
  const pairs = new Map([['', { before: 0, now: 0, path: '', isArgument: false }]]);
  for (const { before, now, path, isArgument } of pairs.values()) {
    const [old = {}, today = {}] = [released[before], current[now]];
    // Whether the program makes the value. Then it is we who pass the arguments of its functions.
    const isTheirs = isArgument && !(isInstance in old);
    for (const step of Object.keys(today)) {
      if (step.startsWith(needs + (isTheirs ? '.' : '(')) && !(step in old)) report(`${before} ${step}`, path + step);
    }
    for (const [step, from] of Object.entries(old)) {
      if (step.startsWith(needs) || step === isInstance) continue;
      const to = today[step];
      const next = { before: from, path: path + step, isArgument: isTheirs !== /^\(\d/.test(step) };
      const id = `${from} ${to} ${next.isArgument}`;
      if (to === undefined) report(`${before} ${step}`, next.path);
      else if (!pairs.has(id)) pairs.set(id, { ...next, now: to });
    }
  }
  return [...lost.values()];
}

import type { MemberGraph } from './member-graph.ts';

/** Returns what a program could reach in a release and cannot now, each by its shortest path from an entry point. */
export function lostMembers(released: MemberGraph, current: MemberGraph): readonly string[] {
  const lost = new Map<string, string>();
  const pairs = new Map([['0 0', { before: 0, now: 0, path: '' }]]);
  for (const { before, now, path } of pairs.values()) {
    for (const [step, from] of Object.entries(released[before] ?? {})) {
      const to = current[now]?.[step];
      if (to === undefined) lost.set(`${before} ${step}`, lost.get(`${before} ${step}`) ?? path + step);
      else if (!pairs.has(`${from} ${to}`)) pairs.set(`${from} ${to}`, { before: from, now: to, path: path + step });
    }
  }
  return [...lost.values()];
}

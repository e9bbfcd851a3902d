import { isInstance, isUnexported, type MemberGraph, needs } from './member-graph.ts';

/**
 * Returns what a program could reach in a release and cannot now, and what it has to pass now and did not have to then,
 * each by its shortest path from an entry point.
 */
export function lostMembers(released: MemberGraph, current: MemberGraph): readonly string[] {
  const lost = new Map<string, string>();
  const report = (id: string, path: string) => lost.set(id, lost.get(id) ?? path);
  for (const { before, old, today, path, isTheirs } of pairsOf(released, current)) {
    for (const step of Object.keys(today)) {
      if (step.startsWith(needs + (isTheirs ? '.' : '(')) && !(step in old)) report(`${before} ${step}`, path + step);
    }
    for (const [step] of stepsFrom(old)) if (!(step in today)) report(`${before} ${step}`, path + step);
  }
  return [...lost.values()];
}

/**
 * Returns the unexported classes that a program can reach, each with its shortest path. It leaves out those that the
 * release has promised: the same path led to a class then, whatever its name was.
 */
export function exposedClasses(released: MemberGraph, current: MemberGraph): readonly string[] {
  const classesOf = (node: Node) => Object.keys(node).filter((step) => step.startsWith(isUnexported));
  const known = new Set<string>();
  for (const { old, today } of pairsOf(released, current)) {
    if (isInstance in old) for (const fact of classesOf(today)) known.add(fact);
  }
  const exposed: string[] = [];
  for (const { today, path } of pairsOf(current, current)) {
    for (const fact of classesOf(today).filter((each) => !known.has(each))) {
      known.add(fact);
      exposed.push(path + fact);
    }
  }
  return exposed;
}

type Node = MemberGraph[number];

/** The steps that lead somewhere, without those that only describe their node. */
function stepsFrom(node: Node): readonly (readonly [string, number])[] {
  return Object.entries(node).filter(([step]) => ![needs, isInstance, isUnexported].some((it) => step.startsWith(it)));
}

/** The nodes to which the same path leads in both graphs, shortest path first. */
function* pairsOf(released: MemberGraph, current: MemberGraph) {
  const pairs = new Map([['', { before: 0, now: 0, path: '', isArgument: false }]]);
  for (const { before, now, path, isArgument } of pairs.values()) {
    const [old = {}, today = {}] = [released[before], current[now]];
    // Whether the program makes the value. Then it is we who pass the arguments of its functions.
    const isTheirs = isArgument && !(isInstance in old);
    yield { before, old, today, path, isTheirs };
    for (const [step, from] of stepsFrom(old)) {
      const to = today[step];
      const next = { before: from, path: path + step, isArgument: isTheirs !== /^\(\d/.test(step) };
      const id = `${from} ${to} ${next.isArgument}`;
      if (to !== undefined && !pairs.has(id)) pairs.set(id, { ...next, now: to });
    }
  }
}

import { readdirSync, readFileSync } from 'node:fs';
import { losslessText } from '@quorate/go-text';

/**
 * The ids of the living processes of a job: those that are known to belong to it, those in our session that have
 * its variable, because their parent may have died, and all their descendants. Only Linux tells.
 *
 * A process group of its own would be simpler, but would cut the job off from the terminal and from signals to ours.
 */
export function jobProcesses(known: readonly number[], variable: string): number[] {
  const own = statusOf('self');
  // `/proc` may belong to another namespace, in which the ids mean other processes.
  if (own.id !== process.pid) return [];
  const all = readdirSync('/proc').filter(Number).map(statusOf);
  const living = all.filter(({ state }) => state !== undefined && state !== 'Z');
  const isMarked = (id: number) => read(id, 'environ').split('\0').includes(variable);
  const roots = living.filter(({ id, session }) => known.includes(id) || (session === own.session && isMarked(id)));
  const found = new Set(roots.map(({ id }) => id));
  for (const ancestor of found) for (const { id, parent } of living) if (parent === ancestor) found.add(id);
  return [...found];
}

function statusOf(name: string) {
  const [, id, state, parent, session] = /^(\d+) \(.*\) (\S) (\d+) \d+ (\d+)/s.exec(read(name, 'stat')) ?? [];
  return { id: Number(id), state, parent: Number(parent), session };
}

/** Empty if the process has ended, or belongs to another user. */
function read(process: number | string, file: string): string {
  try {
    return losslessText(readFileSync(`/proc/${process}/${file}`));
  } catch {
    return '';
  }
}

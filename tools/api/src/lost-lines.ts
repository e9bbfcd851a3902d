import { diffArrays } from 'diff';

/** A line of a report that a change has removed or altered. */
export interface LostLine {
  /** The exported name that it belongs to, or an empty string in a report on programs. */
  readonly owner: string;
  readonly text: string;
}

/** Returns what programs could rely on in the recorded report and cannot in the current one. */
export function lostLines(recorded: string, current: string): readonly LostLine[] {
  const lost: LostLine[] = [];
  let owner = '';
  for (const { value, added, removed } of diffArrays(promises(recorded), promises(current))) {
    if (added) continue;
    for (const text of value) {
      owner = /^(?:export )?(?:abstract )?(?:class|const|enum|function|interface|type) (\w+)/.exec(text)?.[1] ?? owner;
      if (removed) lost.push({ owner, text: text.trim() });
    }
  }
  return lost;
}

/** The declarations in a report, or all of its lines if it has no code. Comments and imports promise nothing. */
function promises(report: string): string[] {
  const [, code = report] = /```ts\n(.*)```/s.exec(report) ?? [];
  return code.split('\n').filter((line) => !/^\s*(?:\/\/|\/?\*|import |$)/.test(line));
}

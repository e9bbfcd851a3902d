import type { PlannedWrite } from './guarded-txn.ts';
import type { WriteReport } from './write-keys.ts';

/** Keys that a person gets for each reason. Logs get all. */
const namedOnTerminalMax = 10;

/** A line for each key of a plan that is not known to be written, with the reason. */
export function describeUnwritten(
  plan: readonly Pick<PlannedWrite, 'key'>[],
  { written, changed, unknown }: WriteReport,
  nameOf: (key: Uint8Array) => string,
  isTerminal: boolean,
): string {
  const namedMax = isTerminal ? namedOnTerminalMax : plan.length;
  const settled = new Set([...written, ...changed, ...unknown]);
  const reasons = {
    'not written': plan.map(({ key }) => key).filter((key) => !settled.has(key)),
    'changed by somebody else, and left like that': changed,
    'may have been written, or may still be': unknown,
  };
  const lines = Object.entries(reasons).flatMap(([reason, keys]) => [
    ...keys.slice(0, namedMax).map((key) => `${reason}: ${nameOf(key)}`),
    ...(keys.length > namedMax ? [`${reason}: ${keys.length - namedMax} more`] : []),
  ]);
  return lines.map((line) => `${line}\n`).join('');
}

import { blankComments } from '../repository/blank-comments.ts';
import type { Finding, Repository } from '../repository/repository.ts';
import { isSource, isTestCode } from '../repository/source-kind.ts';

/** The files that set timers of any length. Everybody else calls them, or sets timers that are known to be short. */
const longTimers = new Set([
  'packages/node-ports/src/node-clock.ts',
  'packages/http2/src/limits/clock.ts',
  'packages/client-core/src/waiting/timer.ts',
]);

/** Node.js and browsers fire a timer at once if its delay is longer, in milliseconds. */
const delayMsMax = 2 ** 31 - 1;

/**
 * Finds timers whose delay may be longer than 24.8 days, because it comes from an option, a flag or a message. Such a
 * timer fires after 1 ms. A delay is known to be short if it consists of numbers and constants of its file, or if
 * `Math.min` limits it to one, or to `hostTimerMsMax` of `@quorate/ports`. The pages of the console take no delays.
 */
export function longTimerCalls(repository: Repository): Finding[] {
  const paths = repository.paths.filter(
    (path) =>
      isSource(path) && !isTestCode(path) && !/^(tools|packages\/console)\//.test(path) && !longTimers.has(path),
  );
  return paths.flatMap((path) => {
    const code = blankComments(repository.text(path));
    const constants = shortConstants(code);
    return timerCalls(code)
      .filter(({ delay }) => !isShort(delay, constants))
      .map(({ line, delay }) => ({
        path,
        line,
        problem: `a timer fires at once if ${delay} is above 24.8 days: set it with a clock, or limit it with Math.min`,
      }));
  });
}

interface TimerCall {
  readonly line: number;
  readonly delay: string;
}

function timerCalls(code: string): TimerCall[] {
  const imported = /import \{ setTimeout(?: as (\w+))? \} from 'node:timers\/promises'/.exec(code);
  const promised = imported === null ? [] : [imported[1] ?? 'setTimeout'];
  const names = [...new Set(['setTimeout', 'setInterval', 'AbortSignal\\.timeout', ...promised])];
  const call = new RegExp(`(?<![.\\w]|function )(?:window\\.|globalThis\\.)?(${names.join('|')})\\(`, 'g');
  return [...code.matchAll(call)].flatMap(({ 0: text, 1: name = '', index }) => {
    const parts = splitArguments(code, index + text.length);
    const delay = parts[promised.includes(name) || name.startsWith('AbortSignal') ? 0 : 1];
    return delay === undefined ? [] : [{ line: code.slice(0, index).split('\n').length, delay }];
  });
}

/** The arguments of the call whose opening bracket ends at `start`. */
function splitArguments(code: string, start: number): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = start;
  for (let at = start; at < code.length && depth >= 0; at++) {
    const character = code.charAt(at);
    if ('([{'.includes(character)) depth++;
    if (')]}'.includes(character)) depth--;
    if (depth < 0 || (depth === 0 && character === ',')) {
      parts.push(code.slice(from, at).trim());
      from = at + 1;
    }
  }
  return parts.filter((part) => part !== '');
}

function shortConstants(code: string): ReadonlySet<string> {
  const constants = new Set(['hostTimerMsMax']);
  for (const [, name = '', value = ''] of code.matchAll(/\bconst (\w+) = ([^;]*);/g)) {
    if (isShort(value, constants)) constants.add(name);
  }
  return constants;
}

function isShort(expression: string, constants: ReadonlySet<string>): boolean {
  const limited = /^Math\.(min|max)\((.*)\)$/s.exec(expression);
  if (limited !== null) {
    const parts = splitArguments(`${limited[2]})`, 0);
    const short = parts.filter((part) => isShort(part, constants));
    return limited[1] === 'min' ? short.length > 0 : short.length === parts.length;
  }
  if (/^[\d_]+$/.test(expression)) return Number(expression.replaceAll('_', '')) <= delayMsMax;
  const terms = expression.split(/\s*(?:\*\*|[-+*/])\s*/);
  return terms.length > 1 ? terms.every((term) => isShort(term, constants)) : constants.has(expression);
}

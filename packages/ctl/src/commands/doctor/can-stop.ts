import { readCluster, stopAnswersOf } from '@quorate/diagnosis/internal';
import type { CommandContext } from '../../command-spec.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import type { MemberSource } from './member-source.ts';
import { shownLine } from './report.ts';

/** Above the statuses for which the manual's loop waits. */
const cannotReturnStatus = 3;

/** `doctor --can-stop MEMBER`. Only a yes has the exit status 0. */
export async function canStop(context: CommandContext, source: MemberSource, wanted: string): Promise<number> {
  const view = await readCluster(source).catch((error: Error & { hint?: string }) => {
    throw new CtlError(exitCode.badConnection, `nothing could be checked: ${error.message}`, error.hint);
  });
  if (context.io.interrupted.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
  const id = wanted.toLowerCase().replace(/^0+/, '');
  const named = stopAnswersOf(view).answers.filter(({ member }) => member.name === wanted || member.id === id);
  const [answer] = named;
  if (answer === undefined || named.length > 1) {
    const members = view.members.map(({ name, id }) => `${name} (${id})`.trim()).join(', ');
    throw badArguments(
      `${answer ? 'several members are' : 'no member is'} called "${wanted}"`,
      `Name one of ${members}.`,
    );
  }
  const { member, text } = answer;
  await print(context, {
    simple: (out) => out.put(shownLine(text)),
    json: () => ({
      id: member.id,
      name: member.name,
      ...(answer.canStop !== undefined && { canStop: answer.canStop }),
      ...(answer.canReturn === false && { canReturn: false }),
      text,
    }),
  });
  if (answer.canStop === undefined) return exitCode.badConnection;
  if (answer.canReturn === false) return cannotReturnStatus;
  return answer.canStop ? exitCode.ok : exitCode.error;
}

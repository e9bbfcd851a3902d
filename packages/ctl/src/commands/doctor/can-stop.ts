import { readCluster, refusalIn, stopAnswersOf } from '@quorate/diagnosis';
import { adviceOf } from '@quorate/diagnosis/conditions';
import type { CommandContext } from '../../command-spec.ts';
import { needsOtherCertificates } from '../../connection/connection-reasons.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import { listOf, memberCalled } from '../member/find-member.ts';
import type { MemberSource } from './member-source.ts';
import { shownLine } from './report.ts';

/** Above the statuses for which the manual's loop waits. */
const cannotReturnStatus = 3;

/** Without these, no answer is known. */
const essential = new Set(['the status', 'the alarms', 'the start check']);

/** `doctor --can-stop MEMBER`. Only a yes has the exit status 0. Refused credentials count as wrong arguments. */
export async function canStop(context: CommandContext, source: MemberSource, wanted: string): Promise<number> {
  const view = await readCluster(source).catch((error: Error & { hint?: string }) => {
    const { message, hint } = error;
    const isRefused =
      refusalIn(message) || message.includes('authentication failed') || needsOtherCertificates(message);
    const status = isRefused ? exitCode.badArguments : exitCode.badConnection;
    throw new CtlError(status, `nothing could be checked: ${message}`, hint);
  });
  if (context.io.interrupted.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
  const answers = stopAnswersOf(view).answers.map((each) => ({
    ...each.member,
    id: BigInt(`0x${each.member.id}`),
    each,
  }));
  const answer = memberCalled(wanted, answers)?.each;
  if (answer === undefined) throw badArguments(`no member is called "${wanted}"`, `Name one of ${listOf(answers)}.`);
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
  if (answer.canStop === undefined) {
    const refused = view.gaps?.find(({ what, reason }) => essential.has(what) && refusalIn(reason) === 'log-in');
    if (refused) throw badArguments(`could not read ${refused.what}: ${refused.reason}`, adviceOf('hint/log-in'));
    return exitCode.badConnection;
  }
  if (answer.canReturn === false) return cannotReturnStatus;
  return answer.canStop ? exitCode.ok : exitCode.error;
}

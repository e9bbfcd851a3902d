import type { ClusterSource } from '@quorate/diagnosis';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { commandWords } from '../../connection/command-flags.ts';
import { connectionSettings } from '../../connection/connection-settings.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { outputFormat, print } from '../../printing/print.ts';
import { tell } from '../../printing/tell.ts';
import { systemReason } from '../../text/system-reason.ts';
import { type Files, memberFiles, tarGzip, writePrivately } from './bundle.ts';
import { canStop } from './can-stop.ts';
import { type Examination, examine } from './examine.ts';
import { MemberSource } from './member-source.ts';
import { reportJson, reportText, verdictOf } from './report.ts';

const exitCodes = {
  ok: exitCode.ok,
  unchecked: exitCode.badConnection,
  warning: exitCode.error,
  critical: exitCode.error,
};

/** `doctor` */
export async function doctor(context: CommandContext): Promise<number> {
  const path = context.flags.string('bundle');
  if (context.args.length > 0) throw badArguments('doctor takes no arguments', 'Name a bundle with --bundle FILE.');
  if (/\.(zip|json|tar|txt)$/i.test(path))
    throw badArguments('a bundle is a .tar.gz file', 'Choose a name that says so.');
  // A playbook whose variable is empty must not get the verdict on the whole cluster instead.
  const stopping = context.flags.isGiven('can-stop') ? context.flags.string('can-stop') : undefined;
  if (stopping === '') throw badArguments('--can-stop needs a member', 'Give its name or its id.');
  if (stopping && path) throw badArguments('--can-stop writes no bundle', 'Run doctor --bundle on its own.');
  const settings = await connectionSettings(context);
  outputFormat(context);
  using cluster = new Cluster(context, settings);
  const source = new MemberSource(context, cluster, settings);
  if (stopping !== undefined) return canStop(context, source, stopping);
  const examined = await examine(source, commandWords(context, settings));
  const { examination, files } = path === '' ? { examination: examined, files: [] } : await collect(source, examined);
  if (context.io.interrupted.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
  await print(context, { simple: (out) => out.put(reportText(examination)), json: () => reportJson(examination) });
  if (path !== '') {
    await writePrivately(path, tarGzip('quorate-bundle', files, new Date())).catch((error) => {
      throw new CtlError(exitCode.inputOutput, `cannot write ${path}: ${systemReason(error)}`);
    });
    tell(
      context,
      `Wrote ${path}. It has no values and no secrets, but it names addresses, users, files and large keys.`,
      [],
    );
  }
  return exitCodes[verdictOf(examination)];
}

async function collect(
  source: ClusterSource,
  { view, findings, metrics = [] }: Examination,
): Promise<{ examination: Examination; files: Files }> {
  const members = await Promise.all((view?.members ?? []).map((member) => memberFiles(source, member)));
  const examination = { view, findings: [...findings, ...members.flatMap((member) => member.findings)] };
  const own: Files = [
    ['doctor.txt', reportText(examination)],
    ['doctor.json', `${JSON.stringify(reportJson(examination), null, 2)}\n`],
    ...metrics.map(({ text }, at) => [`metrics-${at + 1}.txt`, text] as const),
  ];
  return { examination, files: [...own, ...members.flatMap(({ files }) => files)] };
}

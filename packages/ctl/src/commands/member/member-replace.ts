import { setTimeout } from 'node:timers/promises';
import { joinFlags } from '@quorate/diagnosis';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { Member, MemberAddResponse, services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';
import { messagePrintout } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { memberCalled } from './find-member.ts';
import { withHexIds } from './hex-ids.ts';
import { requireUsableName } from './member-add.ts';
import { peerUrlsOf } from './member-change.ts';

const { MemberAdd, MemberList, MemberRemove } = services['etcdserverpb.Cluster'];
const { Status } = services['etcdserverpb.Maintenance'];
const { Replace } = services['quoratepb.Members'];

/** How often to try a step, and the pause in milliseconds. Members count as connected after five seconds. */
const attemptsMax = 8;
const retryMs = 1000;

/** `member replace <name>` */
export async function memberReplace(context: CommandContext): Promise<void> {
  const { args, flags } = context;
  const [name] = args;
  if (!name || args.length > 1) throw badArguments('name exactly one member');
  const givenUrls = flags.string('peer-urls') === '' ? undefined : peerUrlsOf(flags.string('peer-urls')).sort();
  using cluster = await Cluster.connect(context);
  const { header, members } = await cluster.read(MemberList, { linearizable: true });
  const listed = findMember(members, name, givenUrls);
  const lost = Member.create({ name, ...listed, peerUrls: givenUrls ?? listed?.peerUrls ?? [] });
  const isWaiting = lost.isLearner && lost.clientUrls.length === 0 && `${lost.peerUrls}` === `${listed?.peerUrls}`;
  const response = isWaiting
    ? MemberAddResponse.create({ header, member: lost, members })
    : await replace(context, cluster, lost, members);
  const id = hexId(response.member?.id ?? 0n);
  // etcd keeps no name for a member that has not started.
  const ownName = lost.name || (memberCalled(name, members) ? '' : name);
  const peers = response.members.map((member) => ({ ...member, id: hexId(member.id) }));
  const printout = messagePrintout(MemberAddResponse, response, {
    simple: (out) => {
      if (!listed) out.line(`Member ${name} was added as the learner ${id}; nothing was removed.`);
      else out.line(`Member ${name} ${isWaiting ? 'is waiting to start as' : 'was replaced by'} the learner ${id}.`);
      out.line(adviceOf({ key: 'member-down/join', member: 'it' }));
      out.line(`  ${joinFlags({ id, name: ownName, peerUrls: lost.peerUrls }, peers)}`);
      // Only Quorate names a member that has not started.
      if (!response.member?.name)
        out.line(`When it has caught up, run: ${cluster.commandFor('member', 'promote', id)}`);
    },
  });
  await print(context, withHexIds(context, printout));
}

/** Finds a member by name or id. Undefined if it is gone, and `peerUrls` say where its successor will run. */
function findMember(members: readonly Member[], name: string, peerUrls: string[] | undefined): Member | undefined {
  const called = memberCalled(name, members);
  if (called) return called;
  if (peerUrls) {
    requireUsableName(name);
    return members.find((each) => each.name === '' && `${each.peerUrls}` === `${peerUrls}`);
  }
  throw new CtlError(
    exitCode.error,
    `the cluster has no member ${name}; it has ${members.map((each) => each.name || hexId(each.id)).join(', ')}`,
    'If it was removed already, as by a replacement that was interrupted, add --peer-urls to complete it.',
  );
}

async function replace(
  context: CommandContext,
  cluster: Cluster,
  lost: Member,
  members: readonly Member[],
): Promise<MemberAddResponse> {
  try {
    return await patiently(context, () => cluster.write(Replace, lost)).catch((error) => {
      if (!isUnimplemented(error)) throw error;
      return replaceInSteps(context, cluster, lost, members);
    });
  } catch (error) {
    if (!(error instanceof CtlError)) throw error;
    const command = cluster.commandFor('member', 'replace', ...context.args, `--peer-urls=${lost.peerUrls}`);
    throw new CtlError(error.exitCode, error.message, error.hint ?? `To try again or to continue, run: ${command}`);
  }
}

/** For etcd, with its calls. The learner does not promote itself. */
async function replaceInSteps(
  context: CommandContext,
  cluster: Cluster,
  lost: Member,
  members: readonly Member[],
): Promise<MemberAddResponse> {
  const { id, name, peerUrls } = lost;
  if (members.some((each) => each.isLearner && each.id !== id)) {
    throw new CtlError(exitCode.error, 'the cluster has a learner already: promote or remove it first');
  }
  if (await isRunning(cluster, lost)) throw new CtlError(exitCode.error, `member ${name} is running: stop it first`);
  for (const voter of id === 0n ? members : []) {
    if (await isRunning(cluster, voter)) continue;
    const label = `member ${voter.name || hexId(voter.id)}`;
    throw new CtlError(
      exitCode.error,
      `there is no member to remove, and ${label} is unreachable: replace or start that one first`,
    );
  }
  if (id !== 0n) await patiently(context, () => cluster.write(MemberRemove, { id }));
  return patiently(context, () => cluster.write(MemberAdd, { peerUrls, isLearner: true }));
}

async function isRunning(cluster: Cluster, { id, clientUrls }: Member): Promise<boolean> {
  for (const endpoint of clientUrls) {
    const status = await cluster.read(Status, {}, { endpoint }).catch(() => undefined);
    if (status?.header?.memberId === id) return true;
  }
  return false;
}

/** Repeats a step while the cluster refuses it because a member has just connected, or a leader has just failed. */
async function patiently<Result>({ io }: CommandContext, step: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await step();
    } catch (error) {
      const passes = error instanceof CtlError && /unhealthy cluster|leader changed/.test(error.message);
      if (!passes || attempt === attemptsMax || io.interrupted.aborted) throw error;
      await setTimeout(retryMs);
    }
  }
}

import { keyText, shellWord, splitNamedList } from '@quorate/go-text';
import { type Member, MemberAddRequest, MemberAddResponse, services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';
import { writeText } from '../../ctl-io.ts';
import { messagePrintout } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { listOf, membersCalled } from './find-member.ts';
import { withHexIds } from './hex-ids.ts';
import { peerUrlsOf } from './member-change.ts';

const secondVoterWarning =
  'Warning: the cluster has no quorum until the new member runs, so a mistake cannot be undone with "member remove". ' +
  'In that case, restart the first member once with --force-new-cluster. With --learner there is no such risk.\n';

/** `member add <name> --peer-urls=…` */
export async function memberAdd(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [name] = args;
  if (name === undefined || args.length > 1) {
    throw badArguments(args.length > 1 ? `too many arguments: ${args.join(' ')}` : 'member name not provided');
  }
  const peerUrls = peerUrlsOf(flags.string('peer-urls'));
  const isLearner = flags.bool('learner');
  const promotes = flags.has('promote') && flags.bool('promote');
  if (promotes && !isLearner) throw badArguments('--promote needs --learner');
  requireUsableName(name);
  using cluster = await Cluster.connect(context);
  await requireFreeName(cluster, name, peerUrls);
  const method = services['etcdserverpb.Cluster'].MemberAdd;
  const response = promotes
    ? await addToPromote(cluster, peerUrls)
    : await cluster.write(method, MemberAddRequest.create({ peerUrls, isLearner }));
  const id = hexId(response.member?.id ?? 0n).padStart(16);
  const clusterId = hexId(response.header?.clusterId ?? 0n).padStart(16);
  const printout = messagePrintout(MemberAddResponse, response, {
    simple: (out) => out.line(`Member ${id} added ${isLearner ? 'as learner ' : ''}to cluster ${clusterId}`),
  });
  await print(context, withHexIds(context, printout));
  if (!isLearner && response.members.filter((member) => !member.isLearner).length === 2) {
    writeText(io.stderr, secondVoterWarning);
  }
  if (flags.string('write-out') === 'simple') {
    writeText(io.stdout, `\n${startSettings(name, response.member, response.members).join('\n')}\n`);
  }
}

/** Throws unless a member reads this name back from `--initial-cluster`. */
export function requireUsableName(name: string): void {
  if (name !== '' && splitNamedList(`${name}=url`).get(name)?.join() === 'url') return;
  throw badArguments(
    `${JSON.stringify(name)} cannot stand in --initial-cluster: choose a name without "," and "=", and without spaces or quotes around it`,
  );
}

/** In `--initial-cluster`, two members with one name would be one. If a URL is taken too, the server says so. */
async function requireFreeName(cluster: Cluster, name: string, peerUrls: readonly string[]): Promise<void> {
  const namesakes = async (linearizable: boolean) => {
    const { members } = await cluster.read(services['etcdserverpb.Cluster'].MemberList, { linearizable });
    const isUrlTaken = members.some((member) => member.peerUrls.some((url) => peerUrls.includes(url)));
    return isUrlTaken ? [] : membersCalled(name, members);
  };
  // The first list needs no quorum, but may still have a member that was just removed.
  const taken = (await namesakes(false)).length > 0 ? await namesakes(true) : [];
  if (taken.length === 0) return;
  throw badArguments(
    `nothing was added: "${name}" already stands for ${listOf(taken)}. Choose another name, or remove that member first`,
    'If it has lost its data, use `member replace`. If it has moved, use `member update`.',
  );
}

async function addToPromote(cluster: Cluster, peerUrls: string[]): Promise<MemberAddResponse> {
  const { Replace } = services['quoratepb.Members'];
  return cluster.write(Replace, Replace.request.create({ peerUrls })).catch((error) => {
    if (!isUnimplemented(error)) throw error;
    throw new CtlError(
      exitCode.error,
      'nothing was added: this endpoint runs etcd, which has no --promote',
      'Choose another member with --endpoints, or leave out --promote and run "member promote" later.',
    );
  });
}

/** The environment variables to start the new member with. */
function startSettings(name: string, added: Member | undefined, members: readonly Member[]): string[] {
  const peers = members.flatMap(({ id, name: known, peerUrls }) =>
    peerUrls.map((url) => `${id === added?.id ? name : known}=${url}`),
  );
  return [
    assignment('ETCD_NAME', name),
    assignment('ETCD_INITIAL_CLUSTER', peers.join(',')),
    assignment('ETCD_INITIAL_ADVERTISE_PEER_URLS', added?.peerUrls.join(',') ?? ''),
    'ETCD_INITIAL_CLUSTER_STATE="existing"',
  ];
}

/** Scripts expect etcdctl's double quotes, so those stay unless a shell would act on something between them. */
function assignment(variable: string, value: string): string {
  const isLiteral = !/[$`"!\u201c-\u201e]/.test(value) && keyText(Buffer.from(value)) === value;
  return `${variable}=${isLiteral ? `"${value}"` : shellWord(value)}`;
}

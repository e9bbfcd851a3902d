import { checkUrl, splitList } from '@quorate/go-text';
import {
  MemberPromoteRequest,
  MemberPromoteResponse,
  MemberRemoveRequest,
  MemberRemoveResponse,
  MemberUpdateRequest,
  MemberUpdateResponse,
  type ResponseHeader,
  services,
} from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { messagePrintout } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { findMember } from './find-member.ts';
import { withHexIds } from './hex-ids.ts';

const members = services['etcdserverpb.Cluster'];

const badId = (reason: string) => `bad member ID arg (${reason}), expecting ID in Hex`;

/** `member remove <member>` */
export async function memberRemove(context: CommandContext): Promise<void> {
  const word = memberArgument(context.args);
  using cluster = await Cluster.connect(context);
  const { id } = await findMember(context, cluster, word, badId);
  const response = await cluster.write(members.MemberRemove, MemberRemoveRequest.create({ id }));
  const sentence = memberSentence(id, 'removed from', response.header);
  await print(
    context,
    withHexIds(context, messagePrintout(MemberRemoveResponse, response, { simple: (out) => out.line(sentence) })),
  );
}

/** `member update <member> --peer-urls=…` */
export async function memberUpdate(context: CommandContext): Promise<void> {
  const word = memberArgument(context.args);
  const peerUrls = peerUrlsOf(context.flags.string('peer-urls'));
  using cluster = await Cluster.connect(context);
  const { id } = await findMember(context, cluster, word, badId);
  const response = await cluster.write(members.MemberUpdate, MemberUpdateRequest.create({ id, peerUrls }));
  const sentence = memberSentence(id, 'updated in', response.header);
  await print(
    context,
    withHexIds(context, messagePrintout(MemberUpdateResponse, response, { simple: (out) => out.line(sentence) })),
  );
}

/** `member promote <member>` */
export async function memberPromote(context: CommandContext): Promise<void> {
  const word = memberArgument(context.args);
  using cluster = await Cluster.connect(context);
  const { id } = await findMember(context, cluster, word, badId);
  const response = await cluster.write(members.MemberPromote, MemberPromoteRequest.create({ id }));
  const sentence = memberSentence(id, 'promoted in', response.header);
  await print(context, messagePrintout(MemberPromoteResponse, response, { simple: (out) => out.line(sentence) }));
}

function memberSentence(id: bigint, did: string, header: ResponseHeader | undefined): string {
  return `Member ${hexId(id).padStart(16)} ${did} cluster ${hexId(header?.clusterId ?? 0n).padStart(16)}`;
}

/**
 * Returns the member's name or id, which must be the command's only argument.
 *
 * @throws {CtlError}
 */
function memberArgument(args: readonly string[]): string {
  const [text] = args;
  if (text === undefined || args.length > 1) throw badArguments('member ID is not provided');
  return text;
}

/** The URLs in `--peer-urls`, as members spell them. etcd would store those of an update unchecked. */
export function peerUrlsOf(text: string): string[] {
  if (text === '') throw badArguments('member peer urls not provided');
  return splitList(text).map((url) => checkUrl(url, (problem) => new CtlError(exitCode.error, problem)).text);
}

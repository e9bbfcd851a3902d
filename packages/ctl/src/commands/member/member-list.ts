import { goQuote } from '@quorate/go-text';
import { type Member, MemberListRequest, MemberListResponse, services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { field, headerFields, idField, messagePrintout } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';
import { Name } from '../../printing/text-writer.ts';
import { isSerializable } from '../kv/range-request.ts';
import { withHexIds } from './hex-ids.ts';

/** `member list` */
export async function memberList(context: CommandContext): Promise<void> {
  const request = MemberListRequest.create({ linearizable: !isSerializable(context.flags) });
  using cluster = await Cluster.connect(context);
  const response = await cluster.read(services['etcdserverpb.Cluster'].MemberList, request);
  await print(context, withHexIds(context, memberListResponse(response, context)));
}

function memberListResponse(response: MemberListResponse, { tool }: CommandContext): Printout {
  const { header, members } = response;
  // Founders and successors have a name before they run, but no client URLs. Scripts expect etcdctl to call such
  // founders started.
  const hasStarted = ({ name, clientUrls, isLearner }: Member) =>
    name !== '' && (clientUrls.length > 0 || (!isLearner && tool.name === 'etcdctl'));
  const rows = members.map((member) => [
    hexId(member.id),
    hasStarted(member) ? 'started' : 'unstarted',
    member.name,
    member.peerUrls.join(','),
    member.clientUrls.join(','),
    String(member.isLearner),
  ]);
  return {
    ...messagePrintout(MemberListResponse, response, {
      simple: (out) => {
        for (const row of rows) out.line(new Name(row.join(', ')));
      },
      fields: (out) => {
        headerFields(out, header);
        for (const { id, name, peerUrls, clientUrls, isLearner } of members) {
          idField(out, 'ID', id);
          field(out, 'Name', goQuote(name));
          for (const url of peerUrls) field(out, 'PeerURL', goQuote(url));
          for (const url of clientUrls) field(out, 'ClientURL', goQuote(url));
          field(out, 'IsLearner', isLearner);
          out.line();
        }
      },
    }),
    table: () => ({ headings: ['ID', 'Status', 'Name', 'Peer Addrs', 'Client Addrs', 'Is Learner'], rows }),
  };
}

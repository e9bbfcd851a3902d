import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { listsHost } from '@quorate/go-net';
import { commonNameOf } from '@quorate/grpc-server/listening';
import { type Member, MemberError, refusalOf } from '@quorate/member';
import { type ClusterMember, decodeMember } from '@quorate/snapshot/cluster';
import { certificateOf } from '../admission/member-proof.ts';
import { parseEtcdUrl } from '../config/etcd-url.ts';
import { PeerRequestError } from '../peer/listener/peer-requests.ts';

/** The statuses of a `ReplacementRefusal`. After any other error, the member that asks tries the next one. */
export const refusalStatus = { final: 403, notYet: 409 } as const;

/** Answers a member that has lost its data and asks to be replaced. `body` is that member as JSON. */
export async function respondToReplaceRequest(
  member: Member,
  isAllowed: boolean,
  body: string,
  request: IncomingMessage,
): Promise<void> {
  if (!isAllowed) throw new PeerRequestError(refusalStatus.final, 'another member runs without --auto-replace');
  const certificate = certificateOf(request);
  if (!certificate) {
    const reason = 'it needs a peer certificate that the others verify (--peer-trusted-ca-file)';
    throw new PeerRequestError(refusalStatus.final, reason);
  }
  const claimed = decodeMember(body);
  await member.linearizableBarrier();
  const lost = member.state.membership.get(claimed.id) ?? claimed;
  if (!identifies(certificate, lost)) {
    const reason = `its peer certificate is neither valid for ${lost.peerUrls.join(' and ')} nor named ${lost.name}`;
    throw new PeerRequestError(refusalStatus.final, reason);
  }
  try {
    await member.replacements.replace(lost);
  } catch (cause) {
    const refusal = cause instanceof MemberError ? refusalOf(cause) : undefined;
    if (!refusal) throw cause;
    throw new PeerRequestError(refusalStatus[refusal.isFinal ? 'final' : 'notYet'], refusal.reason, { cause });
  }
}

function identifies(certificate: X509Certificate, { name, peerUrls }: ClusterMember): boolean {
  // This also throws on a URL that would stop members that run etcd.
  const hosts = peerUrls.map((url) => parseEtcdUrl(url).host);
  if (hosts.length === 0) return false;
  const isNamed = name !== '' && commonNameOf(certificate.toLegacyObject()) === name;
  return isNamed || hosts.every((host) => listsHost(certificate, host));
}

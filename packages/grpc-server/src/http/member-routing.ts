import type { Sharing } from '@quorate/scheduler';
import { isRpcError } from '../status/rpc-error.ts';
import { httpStatusOf, StatusCode } from '../status/status-code.ts';
import { ForwardError, forwardRequest, type HttpOrigin } from './forward-request.ts';
import type { HttpHandler, HttpResponse } from './http-message.ts';

/** Names the member that should answer, by its id in hexadecimal or as `leader`. */
const memberHeader = 'quorate-member';

/** Marks a forwarded request, so that misconfigured addresses cannot cause a forwarding loop. */
const forwardedHeader = 'quorate-forwarded';

/** Metadata with the address of the client that sent a forwarded request, for the audit log of the other member. */
const clientHeader = 'grpc-metadata-quorate-client';

/** Paths whose response depends on the member. */
const forwardedPath = /^\/(v3\/|metrics(\/history)?$|version$|health$)/;

/** Locates the other members of the cluster. */
export interface MemberDirectory {
  /** Whether the member is this server. */
  isHere(memberId: string): boolean;
  /** The id of the leader; `undefined` if there is none. */
  leaderId?(): string | undefined;
  /** The client URL of a member. Throws an `RpcError` if it is not known. */
  originOf(memberId: string): HttpOrigin | Promise<HttpOrigin>;
}

/**
 * Lets a client that can reach one member talk to all of them. A request with the header `Quorate-Member: <id>` is
 * forwarded to that member. This also works for members that run etcd, which does not know the header.
 */
export function withMemberRouting(handler: HttpHandler, members: MemberDirectory, sharing: Sharing): HttpHandler {
  return async (request) => {
    const named = request.header(memberHeader)?.toLowerCase();
    const memberId = named === 'leader' ? members.leaderId?.() : named;
    if (named !== undefined && memberId === undefined) return refusal(StatusCode.Unavailable, 'etcdserver: no leader');
    if (memberId === undefined || members.isHere(memberId) || !forwardedPath.test(request.path)) {
      return handler(request);
    }
    if (request.header(forwardedHeader) !== undefined) {
      return refusal(StatusCode.Unavailable, `the advertised client URL of member ${memberId} leads to another member`);
    }
    try {
      const origin = await members.originOf(memberId);
      const headers = {
        [memberHeader]: memberId,
        [forwardedHeader]: '1',
        // The path of a unix socket may contain characters that headers cannot.
        [clientHeader]: request.peer.address.replace(/[^\x20-\x7e]/g, '?'),
      };
      return await forwardRequest(request, origin, headers, sharing.forwarded);
    } catch (error) {
      if (isRpcError(error)) return refusal(error.code, error.message);
      if (!(error instanceof ForwardError)) throw error;
      return refusal(StatusCode.Unavailable, `member ${memberId} cannot be reached from here: ${error.message}`);
    }
  };
}

function refusal(code: StatusCode, message: string): HttpResponse {
  return {
    status: httpStatusOf(code),
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code, message }),
  };
}

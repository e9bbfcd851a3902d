import type { PeerHttp, PeerRequest } from '../http/peer-request.ts';
import { ask, type PeerResponse, textOf } from '../http/peer-response.ts';
import { clusterOf } from '../identity/peer-identity.ts';

const membersBytesMax = 1024 * 1024;

/**
 * Whether a response comes from a member, and not from a proxy in front of it. A member names its cluster in every
 * response. etcd does not on the routes below, nor for a route that it lacks.
 */
export async function isFromMember(
  http: PeerHttp,
  { baseUrl, path }: Pick<PeerRequest, 'baseUrl' | 'path'>,
  response: PeerResponse,
  timeoutMs: number,
): Promise<boolean> {
  const { status, headers, body } = response;
  if (clusterOf(headers) !== undefined) return true;
  if (path === '/version') return status === 200;
  if (path === '/leases' || path === '/leases/internal') {
    if (status === 200) return headers['content-type'] === 'application/protobuf' && body.length > 0;
    return status === 404 && textOf(response) === 'lease not found';
  }
  return status === 404 && !isServedByEtcd(path) && (await runsEtcd(http, baseUrl, timeoutMs));
}

function isServedByEtcd(path: string): boolean {
  return /^\/(members(\/hashkv|\/promote\/.*)?|downgrade\/enabled)$/.test(path);
}

/** A proxy that is written in Go has the very same 404 as etcd. So this asks for a route that every member has. */
async function runsEtcd(http: PeerHttp, baseUrl: string, timeoutMs: number): Promise<boolean> {
  const request = { baseUrl, path: '/members', method: 'GET' as const, headers: {} };
  const { headers } = await ask(http, request, { bytesMax: membersBytesMax, timeoutMs });
  return clusterOf(headers) !== undefined && !Object.keys(headers).some((name) => name.startsWith('x-quorate-'));
}

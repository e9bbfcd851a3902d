import { isIP } from 'node:net';
import { services } from '@quorate/protocol';
import { unary } from '../../rpc/define-method.ts';
import type { AnyMethod } from '../../rpc/method.ts';
import type { EtcdBackend } from '../backend.ts';
import { etcdError } from '../etcd-errors.ts';
import { fillClusterHeader } from '../response-header.ts';

const service = services['etcdserverpb.Cluster'];

/** etcdserverpb.Cluster and quoratepb.Members. */
export function clusterMethods({ member, cluster }: EtcdBackend): AnyMethod[] {
  const replace = unary(services['quoratepb.Members'].Replace, async (request, _raw, call) => {
    if (!cluster.memberReplace) throw etcdError('not-capable');
    checkPeerUrls(request.peerUrls);
    return fillClusterHeader(member, await cluster.memberReplace(request, call));
  });
  return [
    ...('memberReplace' in cluster ? [replace] : []),
    unary(service.MemberAdd, async (request, _raw, call) => {
      checkPeerUrls(request.peerUrls);
      return fillClusterHeader(member, await cluster.memberAdd(request, call));
    }),
    unary(service.MemberRemove, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberRemove(request, call)),
    ),
    unary(service.MemberUpdate, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberUpdate(request, call)),
    ),
    unary(service.MemberList, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberList(request, call)),
    ),
    unary(service.MemberPromote, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberPromote(request, call)),
    ),
  ];
}

/**
 * Throws etcd's error unless there is at least one URL and each is `http(s)://host:port` without a path, or a unix
 * socket.
 */
function checkPeerUrls(urls: readonly string[]): void {
  if (urls.length === 0 || !urls.every((url) => isPeerUrl(url.trim()))) throw etcdError('member-bad-urls');
}

function isPeerUrl(url: string): boolean {
  const match = /^([a-z][a-z0-9+.-]*):\/\/([^/?#]*)([^?#]*)/i.exec(url);
  if (match === null) return false;
  const [, scheme, authority, path] = match as unknown as [string, string, string, string];
  switch (scheme.toLowerCase()) {
    case 'unix':
    case 'unixs':
      return true;
    case 'http':
    case 'https':
      return path === '' && isHostAndPort(authority.slice(authority.lastIndexOf('@') + 1));
    default:
      return false;
  }
}

/**
 * Whether Go can parse the host and port of a URL. If it cannot, members that run etcd stop as soon as the new member
 * is in the log.
 */
function isHostAndPort(text: string): boolean {
  const [, address, host] = /^(?:\[(.*)\]|([^:]*)):\d*$/.exec(text) ?? [];
  if (address !== undefined) return isIP(address.replace(/%25.+$/, '')) === 6;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are among those that Go refuses
  return host !== undefined && !/[\x00-\x20%[\\\]^`{|}\x7f]/.test(host);
}

import { checkUrl } from '@quorate/go-text';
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
    const peerUrls = checkedPeerUrls(request.peerUrls).sort();
    return fillClusterHeader(member, await cluster.memberReplace({ ...request, peerUrls }, call));
  });
  return [
    ...('memberReplace' in cluster ? [replace] : []),
    unary(service.MemberAdd, async (request, _raw, call) => {
      const peerUrls = checkedPeerUrls(request.peerUrls).sort();
      return fillClusterHeader(member, await cluster.memberAdd({ ...request, peerUrls }, call));
    }),
    unary(service.MemberRemove, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberRemove(request, call)),
    ),
    unary(service.MemberUpdate, async (request, _raw, call) => {
      const peerUrls = checkedPeerUrls(request.peerUrls);
      return fillClusterHeader(member, await cluster.memberUpdate({ ...request, peerUrls }, call));
    }),
    unary(service.MemberList, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberList(request, call)),
    ),
    unary(service.MemberPromote, async (request, _raw, call) =>
      fillClusterHeader(member, await cluster.memberPromote(request, call)),
    ),
  ];
}

/**
 * The URLs as etcd spells them. Throws etcd's error if there is none, or one that etcd refuses: members that run etcd
 * would stop as soon as it is in the log.
 */
function checkedPeerUrls(urls: readonly string[]): string[] {
  if (urls.length === 0) throw etcdError('member-bad-urls');
  return urls.map((url) => checkUrl(url, () => etcdError('member-bad-urls')).text);
}

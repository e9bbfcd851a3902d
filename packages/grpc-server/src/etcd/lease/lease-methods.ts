import { LeaseKeepAliveResponse, LeaseLeasesResponse, LeaseTimeToLiveResponse, services } from '@quorate/protocol';
import type { Sharing } from '@quorate/scheduler';
import { accountOf } from '../../rpc/account-of.ts';
import { streaming, unary, unaryEncoded } from '../../rpc/define-method.ts';
import type { AnyMethod } from '../../rpc/method.ts';
import type { EtcdBackend } from '../backend.ts';
import { etcdError } from '../etcd-errors.ts';
import { fillHeader, headerAt } from '../response-header.ts';
import { keepAliveStreams } from './keep-alive-stream.ts';
import { encodeLongList } from './long-list.ts';

const lease = services['etcdserverpb.Lease'];

/** The longest TTL that etcd grants, in seconds. */
const ttlSecondsMax = 9_000_000_000;

/** etcdserverpb.Lease. */
export function leaseMethods(backend: EtcdBackend, { turns }: Sharing): AnyMethod[] {
  const { member } = backend;
  return [
    unary(lease.LeaseGrant, async (request, raw, call) => {
      if (request.ttl > ttlSecondsMax) throw etcdError('lease-ttl-too-large');
      return fillHeader(member, await backend.lease.grant(request, raw, call));
    }),
    unary(lease.LeaseRevoke, async (request, raw, call) =>
      fillHeader(member, await backend.lease.revoke(request, raw, call)),
    ),
    unaryEncoded(lease.LeaseTimeToLive, async (request, _raw, call) => {
      const response = fillHeader(member, await backend.lease.timeToLive(request, call));
      if (response.encodedKeys) return [LeaseTimeToLiveResponse.encode(response), ...response.encodedKeys];
      if (!request.keys) return LeaseTimeToLiveResponse.encode(response);
      return turns.run(accountOf(call), encodeLongList(LeaseTimeToLiveResponse, response, 'keys'));
    }),
    unaryEncoded(lease.LeaseLeases, async (_request, _raw, call) => {
      const response = fillHeader(member, await backend.lease.leases(call));
      return turns.run(accountOf(call), encodeLongList(LeaseLeasesResponse, response, 'leases'));
    }),
    streaming(
      lease.LeaseKeepAlive,
      keepAliveStreams(async (id, call) => {
        const header = headerAt(member, member.revision());
        return LeaseKeepAliveResponse.encode({ header, id, ttl: await backend.lease.renew(id, call) });
      }),
    ),
  ];
}

import { hexId } from '@quorate/protocol/conventions';
import { clusterIdFromMemberIds, memberIdFromPeerUrls } from '@quorate/snapshot/cluster';
import { describe, expect, it } from 'vitest';
import { readInitialCluster } from '../config/initial-cluster.ts';
import { foundingCluster } from './member-id.ts';

describe('identities', () => {
  // Both ids appear in the log of an etcd started without flags.
  it('of a member with etcd’s defaults are etcd’s', () => {
    const cluster = foundingCluster(readInitialCluster('default=http://localhost:2380'), 'etcd-cluster');
    expect(cluster.members.map((member) => hexId(member.id))).toEqual(['8e9e05c52164694d']);
    expect(hexId(cluster.clusterId)).toBe('cdf818194e3a8c32');
  });

  it('do not depend on the order in which members and URLs are listed', () => {
    const one = foundingCluster(readInitialCluster('a=http://h:1,b=http://h:2,a=http://h:3'), 't');
    const other = foundingCluster(readInitialCluster('a=http://h:3,a=http://h:1,b=http://h:2'), 't');
    expect(other).toEqual(one);
    expect(one.members[0]?.id ?? 0n).toBeLessThan(one.members[1]?.id ?? 0n);
    expect(clusterIdFromMemberIds(one.members.map((member) => member.id).reverse())).toBe(one.clusterId);
  });

  it('depend on the token', () => {
    const cluster = readInitialCluster('a=http://h:1');
    expect(foundingCluster(cluster, 's').clusterId).not.toBe(foundingCluster(cluster, 't').clusterId);
    expect(memberIdFromPeerUrls(['http://h:1'], 's')).not.toBe(memberIdFromPeerUrls(['http://h:1'], 't'));
  });
});

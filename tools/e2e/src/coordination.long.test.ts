import { EtcdClient, text } from '@quorate/client';
import { describe, expect, it } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { etcdctlReleases } from './programs/cases.ts';

/**
 * A longer TTL than etcdctl's default of 10 s, so that the lease survives if the process gets no processor time for a
 * while.
 */
const lock = ['lock', '--ttl=60'];

for (const release of etcdctlReleases) {
  describe(`coordination, through etcdctl ${release}`, () => {
    it('excludes holders of the same lock in @quorate/client, and vice versa', async () => {
      await using member = await MemberProcess.single();
      const etcdctl = new Etcdctl(release, [member.endpoint]);
      await using client = new EtcdClient({ endpoints: member.endpoint });
      const mutex = client.mutex('mutex');
      const mine = await mutex.acquire();
      const theirs = etcdctl.start([...lock, 'mutex']);
      await waitForKeys(etcdctl, 'mutex/', 2);
      const again = mutex.acquire();
      await waitForKeys(etcdctl, 'mutex/', 3);
      await mine.release();
      const theirKey = (await theirs.printed('\n')).trim();
      expect(await client.kv.get(theirKey)).toBeDefined();
      expect(await mutex.tryAcquire()).toBeUndefined();
      await theirs.interrupt();
      const last = await again;
      expect(last.revision).toBeGreaterThan(mine.revision);
      await last.release();
      await waitForKeys(etcdctl, 'mutex/', 0);
    });

    it('shares elections with @quorate/client', async () => {
      await using member = await MemberProcess.single();
      const etcdctl = new Etcdctl(release, [member.endpoint]);
      await using client = new EtcdClient({ endpoints: member.endpoint });
      const election = client.election('office');
      const leadership = await election.campaign('the client');
      const observer = etcdctl.start(['elect', '--listen', 'office']);
      await observer.printed('the client\n');
      const candidate = etcdctl.start(['elect', 'office', 'etcdctl']);
      await waitForKeys(etcdctl, 'office/', 2);
      await leadership.resign();
      await candidate.printed('etcdctl\n');
      const leader = await election.leader();
      expect(leader && text(leader.value)).toBe('etcdctl');
      await candidate.interrupt();
      await observer.interrupt();
    });
  });
}

/** Waits until this many keys have the prefix. */
async function waitForKeys(etcdctl: Etcdctl, prefix: string, count: number): Promise<void> {
  const keys = async () => (await etcdctl.output(['get', '--prefix', prefix, '--keys-only'])).match(/.+/g) ?? [];
  await expect.poll(keys).toHaveLength(count);
}

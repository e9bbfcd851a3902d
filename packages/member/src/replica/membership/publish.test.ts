import { pause, silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { MemberError } from '../../state/member-error.ts';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { publish } from './publish.ts';

it('a member whose attributes arrive in the database of the leader does not wait for a timeout', async () => {
  const lines: string[] = [];
  const note = (message: string) => lines.push(message);
  const logger = { ...silentLogger, info: note, warn: note };
  const cluster = await TestCluster.started(3, { snapshotEntries: 10, catchUpEntries: 5, logger });
  const [absent] = cluster.followers as [TestMember];
  await absent.stop();
  for (let key = 0; key < 30; key++) await cluster.leader.put(`key-${key}`, 'value');
  // The first database is refused, so the second one has the entry that the member has proposed by then.
  const { network, clock } = cluster;
  const deliver = network.deliverSnapshot.bind(network);
  network.deliverSnapshot = async (from, message, body) => {
    network.deliverSnapshot = deliver;
    await pause(clock, 500);
    await deliver(from, { ...message, from: 99n }, body);
  };
  lines.length = 0;
  await absent.start();
  await clock.advance(3000);
  expect(lines).toContain('applied snapshot');
  expect(lines).toContain('published local member to cluster through raft');
});

it('a member waits quietly while it applies a backlog, and warns of other failures', async () => {
  const clock = new VirtualClock();
  const warnings: unknown[] = [];
  const refusals = ['too-many-requests', 'too-many-requests', 'timeout'] as const;
  let attempts = 0;
  const published = publish({
    clock,
    memberId: 1n,
    clusterId: 2n,
    name: 'new',
    clientUrls: [],
    logger: { ...silentLogger, warn: (_, fields) => warnings.push(fields?.error) },
    isStopped: () => false,
    prepare: async () => {},
    nextInstall: () => new Promise(() => {}),
    propose: async () => {
      const code = refusals[attempts++];
      if (code) throw new MemberError(code);
    },
  });
  await clock.advance(1000);
  expect(await published).toBe(true);
  expect(warnings).toEqual([expect.stringContaining('request timed out')]);
});

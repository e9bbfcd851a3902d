import { expect, it } from 'vitest';
import { newTimeline, segmentName } from './catalog/names.ts';
import { findPoint } from './restore/find-point.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { clusterId, compressionNow } from './testdata/small-cluster.ts';

it('the newest state is found among 130,000 segments', async () => {
  const cluster = await LoggedCluster.create();
  const { target } = cluster;
  const timeline = newTimeline(clusterId, 1, 0, '0000000a');
  target.objects.set(`${clusterId}/${timeline.id}/bases/1-0-0-0-0-0-0000000a/000000-0-0.last`, new Uint8Array(0));
  for (let after = 1; after <= 130_000; after++) {
    const range = { after, to: after + 1, start: { revision: after, step: 0 }, end: { revision: after + 1, step: 0 } };
    const times = { runMs: after, fromMs: after, mostMs: after, toMs: after, era: 0 };
    const facts = { ...range, ...times, authRevision: 0, rawBytes: 0, kind: 'exact', writer: '0000000a' } as const;
    target.objects.set(segmentName(timeline, facts, 0), new Uint8Array(0));
  }
  expect((await findPoint(target, { compression: compressionNow }, {})).revision).toBe(130_001);
});

import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { describe, expect, it } from 'vitest';
import { ClusterVersion, type ClusterVersionOptions } from './cluster-version.ts';
import { decideClusterVersion, isDowngraded, loweredVersion } from './version-rules.ts';

describe('the cluster version', () => {
  it('is that of the oldest member', () => {
    expect(decideClusterVersion(undefined, ['3.7.1'])).toBe('3.7.0');
    expect(decideClusterVersion(undefined, ['3.7.1', '3.5.30', '3.6.2'])).toBe('3.5.0');
  });

  it('starts at the minimum version while a member does not respond', () => {
    expect(decideClusterVersion(undefined, ['3.7.1', undefined])).toBe('3.0.0');
  });

  it('rises once all members are upgraded, and never falls', () => {
    expect(decideClusterVersion('3.0.0', ['3.7.1', undefined])).toBeUndefined();
    expect(decideClusterVersion('3.5.0', ['3.7.1', '3.6.0'])).toBe('3.6.0');
    expect(decideClusterVersion('3.7.0', ['3.7.1', '3.6.0'])).toBeUndefined();
    expect(decideClusterVersion('3.7.0', ['3.7.1'])).toBeUndefined();
  });
});

describe('a downgrade', () => {
  it('lowers the cluster version first', () => {
    expect(loweredVersion('3.7.0', '3.6.0')).toBe('3.6.0');
    expect(loweredVersion('3.6.0', '3.6.0')).toBeUndefined();
    expect(loweredVersion(undefined, '3.6.0')).toBeUndefined();
  });

  it('is finished when every member runs the older version', () => {
    expect(isDowngraded('3.7.0', '3.6.0', ['3.6.4'])).toBe(false);
    expect(isDowngraded('3.6.0', '3.6.0', ['3.7.1', '3.6.4'])).toBe(false);
    expect(isDowngraded('3.6.0', '3.6.0', ['3.6.4', undefined])).toBe(false);
    expect(isDowngraded('3.6.0', '3.6.0', ['3.6.4', '3.6.0'])).toBe(true);
    expect(isDowngraded(undefined, '3.6.0', ['3.6.4'])).toBe(false);
  });

  it.each([
    ['at the interval that was asked for', 60_000, 60_000],
    ['never', 0, undefined],
  ])('is looked at %s', async (_, downgradeCheckMs, finishedMs) => {
    const clock = new VirtualClock();
    const startedMs = clock.monotonicMs();
    let endedMs: number | undefined;
    const downgrade = { enabled: true, targetVersion: '3.6.0' };
    const options = {
      clock,
      logger: silentLogger,
      downgradeCheckMs,
      isLeader: () => true,
      clusterStore: { clusterVersion: '3.6.0', storageVersion: '3.6.0', downgrade },
      membership: { list: () => [{ id: 2n }] },
      urlsOf: () => [],
      remote: { serverVersion: async () => '3.6.4' },
      proposeAsLeader: async (_kind: string, request: object) => {
        Object.assign(downgrade, request);
        endedMs = clock.monotonicMs() - startedMs;
      },
    };
    const monitor = new ClusterVersion(options as unknown as ClusterVersionOptions);
    monitor.start();
    await clock.advance(200_000);
    monitor.stop();
    expect(endedMs).toBe(finishedMs);
  });
});

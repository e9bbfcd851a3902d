import assert from 'node:assert/strict';
import { VirtualClock } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { readConfig } from '../config/read-config.ts';
import { type RunningMember, StartRehearsal } from './start-rehearsal.ts';

const plan = (...words: string[]) => readConfig({ words, environment: {}, readFile: () => '', versionText: () => '' });

/** The checks that fail for a member that runs with `flags`, and whose file now has the settings `edited`. */
async function failing(given: { flags?: string[]; edited?: string[]; peerCount?: number; peerUrl?: string }) {
  const { flags = [], edited, peerCount = 2, peerUrl = 'http://m1:2380' } = given;
  const running = await plan(...flags);
  assert(running.action === 'serve');
  const transport = { clock: new VirtualClock(), identity: { memberId: 1n }, peerCount, counters: () => new Map() };
  const rehearsal = new StartRehearsal({
    config: running.config,
    configFile: edited && { path: import.meta.filename, planWith: () => plan(...edited) },
    isInMemory: true,
    tls: { peerDialer: undefined, peerListener: undefined },
    transport: transport as unknown as RunningMember['transport'],
    membership: { get: () => ({ id: 1n, name: 'm1', peerUrls: [peerUrl], clientUrls: [], isLearner: false }) },
    localAddressOf: () => undefined,
  });
  return (await rehearsal.run()).map(({ check }) => check);
}

it('a member that runs with --force-new-cluster would not return to others', async () => {
  const flags = ['--force-new-cluster'];
  expect(await failing({ flags })).toEqual(['configuration']);
  expect(await failing({ flags, peerCount: 0 })).toEqual([]);
  expect(await failing({ flags, edited: [] })).toEqual([]);
  expect(await failing({})).toEqual([]);
});

it('nor would one that no longer listens where they call it', async () => {
  const edited = ['--listen-peer-urls=http://localhost:2390'];
  expect(await failing({ edited })).toEqual(['addresses']);
  expect(await failing({ edited: ['--listen-peer-urls=https://localhost:2380', '--peer-auto-tls'] })).toEqual([
    'addresses',
  ]);
  expect(await failing({ edited, peerUrl: 'http://m1:2390' })).toEqual([]);
  expect(await failing({ edited, peerUrl: 'http://nat:32380' })).toEqual([]);
});

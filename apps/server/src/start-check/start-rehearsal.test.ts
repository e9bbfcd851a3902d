import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { createCertificate } from '@quorate/go-net';
import { VirtualClock } from '@quorate/ports/simulated';
import { freePort } from '@quorate/real-etcd';
import { expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../config/read-config.ts';
import type { RunningMember } from './rehearsal.ts';
import { StartRehearsal } from './start-rehearsal.ts';

/** The check binds ports, so those in this file stand for free ones. */
const ports = new Map<string, number>();
for (const port of ['2379', '2380', '2381', '2389', '2390', '2397']) ports.set(port, await freePort());
const onFreePorts = (text: string) => text.replaceAll(/(?<=:)\d+/g, (port) => `${ports.get(port) ?? port}`);

const usual = [
  ...['listen', 'advertise'].map((use) => `--${use}-client-urls=http://localhost:2379`),
  ...['listen', 'initial-advertise'].map((use) => `--${use}-peer-urls=http://localhost:2380`),
];
const plan = (...words: string[]) =>
  readConfig({
    words: [...usual, ...words].map(onFreePorts),
    environment: {},
    readFile: () => '',
    versionText: () => '',
  });

/**
 * The checks that fail for a member that runs with `flags`, and whose file now has the settings `edited`. It started
 * with the client port's certificate `first`.
 */
async function failing(given: {
  flags?: string[];
  edited?: string[];
  peerCount?: number;
  peerUrl?: string;
  first?: string;
}) {
  const { flags = [], edited, peerCount = 2, peerUrl = 'http://m1:2380' } = given;
  const running = await plan(...flags);
  assert(running.action === 'serve');
  const transport = { clock: new VirtualClock(), identity: { memberId: 1n }, peerCount, counters: () => new Map() };
  const rehearsal = new StartRehearsal({
    config: running.config,
    configFile: edited && { path: import.meta.filename, planWith: () => plan(...edited) },
    isInMemory: true,
    tls: {
      peerDialer: undefined,
      peerListener: undefined,
      clientListener: { identity: () => ({ cert: given.first }) } as never,
    },
    transport: transport as unknown as RunningMember['transport'],
    membership: {
      get: () => ({ id: 1n, name: 'm1', peerUrls: [onFreePorts(peerUrl)], clientUrls: [], isLearner: false }),
    },
    localAddressOf: () => undefined,
  });
  return (await rehearsal.run()).map(({ check }) => check);
}

it('a member whose file has gained force-new-cluster would not return to others', async () => {
  const flags = ['--force-new-cluster'];
  expect(await failing({ edited: flags })).toEqual(['configuration']);
  expect(await failing({ edited: flags, peerCount: 0 })).toEqual([]);
  expect(await failing({ flags, edited: flags })).toEqual([]);
  expect(await failing({ flags })).toEqual([]);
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

it('nor one whose listeners would share a port, or that would not listen where it advertises', async () => {
  const advertise = '--advertise-client-urls=http://localhost:2379';
  const moved = '--listen-client-urls=http://localhost:2389';
  expect(await failing({ edited: ['--listen-metrics-urls=http://localhost:2379'] })).toEqual(['addresses']);
  expect(await failing({ edited: ['--listen-metrics-urls=http://localhost:2381'] })).toEqual([]);
  expect(await failing({ edited: [moved, advertise] })).toEqual(['addresses']);
  expect(await failing({ edited: [moved, '--advertise-client-urls=http://localhost:2389'] })).toEqual([]);
  expect(await failing({ flags: [moved, advertise], edited: [moved, advertise] })).toEqual([]);
});

it.each([
  ['--listen-client-urls=http://0.0.0.0:2379,http://127.0.0.1:2379', ['addresses']],
  ['--listen-metrics-urls=http://127.0.0.1:2379', ['addresses']],
  ['--listen-metrics-urls=http://:2379', ['addresses']],
  ['--listen-peer-urls=http://localhost:2380,http://127.0.0.1:2380', ['addresses']],
  ['--advertise-client-urls=http://localhost:2397', ['addresses']],
  ['--listen-client-urls=http://127.0.0.1:2379,http://127.0.0.1:2379', []],
])('%s in the file gives the problems %j', async (flag, problems) => {
  expect(await failing({ edited: ['--advertise-client-urls=http://localhost:2379', flag] })).toEqual(problems);
});

it('nor one whose unix socket has lost its folder', async () => {
  const folder = mkdtempSync(`${tmpdir()}/quorate-rehearsal-`);
  const flags = [`--listen-metrics-urls=unix://${folder}/socket`];
  expect(await failing({ flags })).toEqual([]);
  rmSync(folder, { recursive: true });
  expect(await failing({ flags })).toEqual(['addresses']);
});

it.runIf(process.platform === 'linux')(
  'nor one that would listen on all addresses, if another program has its port on one',
  async () => {
    const hold = async (host: string) => {
      const server = createServer().listen(ports.get('2381'), host);
      onTestFinished(() => void server.close());
      await once(server, 'listening');
    };
    const flags = ['--listen-metrics-urls=http://127.0.0.1:2381'];
    const failingAt = (host: string) => failing({ flags, edited: [`--listen-metrics-urls=http://${host}:2381`] });
    await hold('127.0.0.1');
    expect([await failingAt('0.0.0.0'), await failingAt('127.0.0.2')]).toEqual([[], []]);
    await hold('127.0.0.2');
    for (const host of ['0.0.0.0', '[::]', '127.0.0.2']) expect(await failingAt(host), host).toEqual(['addresses']);
    expect(await failingAt('127.0.0.3')).toEqual([]);
    expect(await failing({ edited: ['--listen-metrics-urls=http://localhost:2381'] })).toEqual(['addresses']);
  },
);

it('nor one whose new certificate its clients would refuse', async () => {
  const folder = mkdtempSync(`${tmpdir()}/quorate-rehearsal-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const issue = (host: string, fromDays = -1, toDays = 1) => {
    const inDays = (days: number) => new Date(Date.now() + days * 86_400_000);
    const [notBefore, notAfter] = [inDays(fromDays), inDays(toDays)];
    const { certificate, key } = createCertificate({ commonName: 'm1', hosts: [host], notBefore, notAfter });
    writeFileSync(`${folder}/cert`, certificate);
    writeFileSync(`${folder}/key`, key);
    return certificate;
  };
  const urls = ['listen', 'advertise'].map((use) => `--${use}-client-urls=https://localhost:2379`);
  const flags = [...urls, `--cert-file=${folder}/cert`, `--key-file=${folder}/key`];
  const first = issue('localhost');
  expect(await failing({ flags, first })).toEqual([]);
  issue('localhost', -2, -1);
  expect(await failing({ flags, first })).toEqual(['certificates']);
  issue('localhost', 1, 2);
  expect(await failing({ flags, first })).toEqual(['certificates']);
  const forOtherHost = issue('m2');
  expect(await failing({ flags, first })).toEqual(['certificates']);
  expect(await failing({ flags, first: forOtherHost })).toEqual([]);
});

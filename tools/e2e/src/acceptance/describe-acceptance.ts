import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { compressionAlgorithms } from '@grpc/grpc-js';
import { PutRequest, RangeRequest, services } from '@quorate/protocol';
import { etcdVersion } from '@quorate/protocol/conventions';
import { freePort } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { callUnary, openChannel } from '../client/unary-call.ts';
import { DnsZone, missingForDnsZone } from '../network/dns-zone.ts';
import { MemoryBucket } from '../object-store/memory-bucket.ts';
import { TraceCollector } from '../tracing/trace-collector.ts';
import type { Artifact } from './artifact.ts';
import { Installation } from './installation.ts';

/**
 * The acceptance test of everything that we publish. It uses each feature that loads code, libraries or files after
 * the start, because those are what an artifact can lack while the repository has them. Add new ones here.
 *
 * @param artifact called when the tests begin, so that an earlier hook can build it
 */
export function describeAcceptance(title: string, artifact: () => Artifact): void {
  // The tests share a member and change it, so none of them can run alone.
  describe(`acceptance of ${title}`, { timeout: 300_000 }, () => {
    let installed: Installation;

    beforeAll(async () => {
      installed = await Installation.prepare(artifact());
      await installed.start(`--backup-to=${installed.path('backups')}`);
    });
    afterAll(() => installed?.[Symbol.asyncDispose]());

    it('stores a key over TLS, and knows its version and commit', async () => {
      expect(await installed.ctl('put', 'greeting', 'hello')).toBe('OK\n');
      expect(JSON.parse(await installed.ctl('endpoint', 'version', '-w', 'json'))).toMatchObject([
        { etcdVersion, commit: expect.stringMatching(/^[\da-f]{8}/) },
      ]);
      expect(await installed.ctl('get', 'greeting', '-w', 'yaml')).toContain('hello');
    });

    it('compresses messages', async () => {
      const gzip = { 'grpc.default_compression_algorithm': compressionAlgorithms.gzip };
      const channel = openChannel(installed.member.endpoint, { ca: installed.authority }, gzip);
      using _closed = { [Symbol.dispose]: () => channel.close() };
      const [key, value] = [Buffer.from('large'), Buffer.alloc(100_000, 'x')];
      const { Put, Range } = services['etcdserverpb.KV'];
      await callUnary(channel, Put, PutRequest.create({ key, value }));
      const { kvs } = await callUnary(channel, Range, RangeRequest.create({ key }));
      expect(kvs.map((kv) => value.equals(kv.value))).toEqual([true]);
    });

    it('serves the console and its search', async () => {
      const [, script] = /<script[^>]* src="([^"]+)"/.exec(String(await installed.ask('/console/'))) ?? [];
      const code = await installed.ask(`/console/${script}`, undefined, { 'accept-encoding': 'gzip' });
      expect(String(gunzipSync(code))).toContain('function');
      const search = { text: 'hell', in: 'values', ranges: [{ key: btoa('a'), end: btoa('z') }] };
      expect(String(await installed.ask('/console/search', search))).toContain(btoa('greeting'));
    });

    it('serves the console from the command line', async () => {
      const address = `127.0.0.1:${await freePort()}`;
      const words = ['console', `--listen=${address}`, ...installed.clientFlags];
      await using _console = await installed.launch('quoratectl', words, address);
      expect(await (await fetch(`http://${address}/console/`)).text()).toContain('<script');
      const body = JSON.stringify({ key: btoa('greeting') });
      const found = await fetch(`http://${address}/v3/kv/range`, { method: 'POST', body });
      expect(await found.text()).toContain(btoa('hello'));
    });

    it('takes profiles', async () => {
      expect(String(gunzipSync(await installed.ask('/debug/pprof/heap')))).toContain('inuse_space');
      expect(String(gunzipSync(await installed.ask('/debug/pprof/profile?seconds=0.1')))).toContain('nanoseconds');
    });

    it.runIf(missingForDnsZone() === undefined)('looks up services and hosts in DNS', async () => {
      await using zone = await DnsZone.start({ '_etcd-client-ssl._tcp': [installed.member.clientPort] });
      const flags = [`--discovery-srv=${zone.domain}`, ...installed.clientFlags.slice(1)];
      expect(await installed.ctlThrough(zone.through, ...flags, 'get', 'greeting')).toBe('greeting\nhello\n');
    });

    it('knows time zones', async () => {
      const words = ['backup', 'diff', '--at=2025-10-26T02:30', ...installed.clientFlags];
      await expect(installed.ctlThrough(['env', 'TZ=Europe/Berlin'], ...words)).rejects.toThrow(
        /occurs twice.*T00:30.* or .*T01:30/,
      );
    });

    it('writes a support bundle', async () => {
      // On a busy machine, the doctor may find something and exit with 1.
      await installed.ctl('doctor', `--bundle=${installed.path('bundle.tar.gz')}`).catch(() => {});
      const bundle = String(gunzipSync(readFileSync(installed.path('bundle.tar.gz'))));
      for (const name of ['settings.json', 'log.jsonl', 'metrics.txt']) expect(bundle).toContain(`/${name}`);
    });

    it('backs up to a folder, and restores from it', () => backUpAndRestore(installed, 'from-folder'));

    it('runs a local cluster from configuration files', async () => {
      const words = ['dev', '--members=1', `--port=${await freePort()}`, `--data-dir=${installed.path('dev')}`];
      await using _cluster = await installed.launch('quorate', words, '1 member is ready');
    });

    it('sends traces, backs up to S3, and restores from it', async () => {
      await using collector = await TraceCollector.start();
      using bucket = await MemoryBucket.start();
      const tracing = [
        '--enable-distributed-tracing',
        `--distributed-tracing-address=${collector.address.replace('127.0.0.1', 'localhost')}`,
        '--distributed-tracing-sampling-rate=1000000',
      ];
      await installed.member.stop('SIGKILL');
      installed.member.assertCleanLog();
      await installed.start(...tracing, `--backup-to=${bucket.url}`);
      await installed.ctl('put', 'traced', 'yes');
      await backUpAndRestore(installed, 'from-s3');
      expect(bucket.objects.size).toBeGreaterThan(0);
      await expect.poll(() => collector.spans.map(({ name }) => name)).toContain('etcdserverpb.KV/Put');
      await installed.member.stop('SIGTERM');
    });

    it('keeps its data through kill -9, checks passwords and issues signed tokens', async () => {
      await installed.member.stop('SIGKILL');
      await installed.start();
      expect(await installed.ctl('user', 'add', 'root:secret')).toBe('User root created\n');
      await installed.ctl('auth', 'enable');
      await expect(installed.ctl('--user=root:wrong', 'get', 'greeting')).rejects.toThrow('authentication failed');
      expect(await installed.ctl('--user=root:secret', 'get', 'greeting')).toBe('greeting\nhello\n');
      const login = await installed.ask('/v3/auth/authenticate', { name: 'root', password: 'secret' });
      const [header = ''] = JSON.parse(String(login)).token.split('.');
      expect(JSON.parse(String(Buffer.from(header, 'base64url')))).toMatchObject({ alg: 'RS256' });
    });

    it('stops when asked, and has logged no error', async () => {
      expect(await installed.member.stop('SIGTERM')).toEqual({ code: null, signal: 'SIGTERM' });
      installed.member.assertCleanLog();
    });
  });
}

async function backUpAndRestore(installed: Installation, name: string): Promise<void> {
  // A member that has just started may have stored nothing yet.
  await vi.waitFor(() => installed.ctl('backup', 'base'), { timeout: 120_000, interval: 500 });
  await installed.ctl('backup', 'restore', `--data-dir=${installed.path(name)}`);
  expect(readFileSync(installed.path(`${name}/member/snap/db`), 'latin1')).toContain('greeting');
}

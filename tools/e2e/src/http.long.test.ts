import { freePort } from '@quorate/real-etcd';
import { describe, expect, it } from 'vitest';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';

describe('HTTP', () => {
  it('moves to URLs of its own, and the client URL then speaks gRPC alone', async () => {
    const [httpPort, metricsPort] = [await freePort(), await freePort()];
    await using member = await MemberProcess.single({
      flags: [
        `--listen-client-http-urls=http://127.0.0.1:${httpPort}`,
        `--listen-metrics-urls=http://127.0.0.1:${metricsPort}`,
      ],
    });
    expect(await new Etcdctl('3.5', [member.endpoint]).output(['put', 'k', 'v'])).toBe('OK\n');
    const status = async (port: number, path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).status;
    expect(await status(httpPort, '/version')).toBe(200);
    expect(await status(httpPort, '/health')).toBe(200);
    expect(await status(metricsPort, '/metrics')).toBe(200);
    expect(await status(metricsPort, '/health')).toBe(200);
    await expect(status(member.clientPort, '/version')).rejects.toThrow();
    member.assertCleanLog();
  });

  it('serves the web console, for reading only or not at all if told so', async () => {
    await using member = await MemberProcess.single({ flags: ['--console=read-only'] });
    const page = async () => (await fetch(`${member.endpoint}/console`)).text();
    expect(await page()).toContain('data-access="read-only"');
    await member.bounce('SIGTERM', 'quorate', ['--console=read-write']);
    expect(await page()).toContain('data-access="read-write"');
    await member.bounce('SIGTERM', 'quorate', ['--console=off']);
    expect(await page()).toBe('404 page not found\n');
    member.assertCleanLog();
  });

  it('answers probes and Prometheus on the URL for metrics while there is no quorum', async () => {
    const metricsPort = await freePort();
    const flags = [`--listen-metrics-urls=http://127.0.0.1:${metricsPort}`];
    const members = await Promise.all(['a', 'b', 'c'].map((name) => MemberProcess.prepare({ name, flags })));
    const [lonely] = members as [MemberProcess];
    try {
      lonely.start(members);
      const get = (path: string) => fetch(`http://127.0.0.1:${metricsPort}/${path}`).catch(() => undefined);
      await expect.poll(async () => (await get('livez'))?.status, { timeout: 120_000 }).toBe(200);
      const health = await get('health');
      expect(health?.status).toBe(503);
      expect(await health?.text()).toBe('{"health":"false","reason":"RAFT NO LEADER"}\n');
      expect(await (await get('metrics'))?.text()).toContain('\netcd_server_has_leader 0\n');
    } finally {
      for (const member of members) await member[Symbol.asyncDispose]();
    }
  });
});

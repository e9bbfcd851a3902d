import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { freePort } from '@quorate/real-etcd';
import { expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../config/read-config.ts';
import { startMember } from '../embed/start-member.ts';
import { checkConfig } from './check-config.ts';
import { startSteps } from './start-steps.ts';

type Flags = Record<string, string>;

/** Flags with which each step fails. In DIR is a plain `file`, and another program has the port TAKEN. */
const faults: Record<keyof typeof startSteps, Flags[]> = {
  // It fails only in a process with other flags of Node.
  permissions: [],
  log: [{ 'log-outputs': 'DIR/gone/log' }],
  tokens: [{ 'auth-token': 'jwt,sign-method=HS256,priv-key=DIR/gone' }],
  backups: [{ 'backup-to': 's3://bucket?endpont=x' }, { 'backup-to': 'DIR/backups', 'backup-key-file': 'DIR/gone' }],
  tls: [{ 'listen-metrics-urls': 'https://127.0.0.1:FREE', 'cert-file': 'DIR/file', 'key-file': 'DIR/file' }],
  // It fails only without its package.
  tracing: [],
  addresses: [
    { 'listen-metrics-urls': 'unix://DIR/gone/socket' },
    { 'listen-metrics-urls': 'unix://DIR' },
    { 'listen-peer-urls': 'unix://DIR/file' },
    { 'listen-metrics-urls': 'http://127.0.0.1:FREE', 'listen-peer-urls': 'http://localhost:FREE' },
    ...(process.platform === 'linux' ? ['localhost', '0.0.0.0'] : []).map((host) => ({
      'listen-metrics-urls': `http://${host}:TAKEN`,
    })),
  ],
  founders: [{ 'initial-cluster': 'other=http://127.0.0.1:FREE' }],
  data: [{ 'data-dir': 'DIR/file' }, { 'wal-dir': 'DIR/file/wal' }],
  auditLog: [{ 'audit-log': 'DIR/gone/audit' }],
};

async function prepare(given: Flags) {
  const folder = mkdtempSync(`${tmpdir()}/quorate-steps-`);
  writeFileSync(`${folder}/file`, '');
  const [taken, free, client, peer] = [await freePort(), await freePort(), await freePort(), await freePort()];
  const other = createServer().listen(taken, '127.0.0.1');
  await once(other, 'listening');
  onTestFinished(() => {
    other.close();
    rmSync(folder, { recursive: true });
  });
  const [clientUrl, peerUrl] = [`http://127.0.0.1:${client}`, `http://127.0.0.1:${peer}`];
  const fill = (value: string) => value.replace('DIR', folder).replace('TAKEN', `${taken}`).replace('FREE', `${free}`);
  const flagsWith = (more: Flags) =>
    Object.entries({
      name: 'm1',
      'data-dir': 'DIR/data',
      'log-level': 'fatal',
      'listen-client-urls': clientUrl,
      'advertise-client-urls': clientUrl,
      'listen-peer-urls': peerUrl,
      'initial-advertise-peer-urls': peerUrl,
      ...given,
      ...more,
    }).map(([name, value]) => [name, fill(value)] as const);
  const check = async (more: Flags = {}) => {
    const words = flagsWith(more).map(([name, value]) => `--${name}=${value}`);
    const plan = await readConfig({ words, environment: {}, readFile: () => '', versionText: () => '' });
    if (plan.action !== 'serve') throw new Error(JSON.stringify(plan));
    return checkConfig(plan);
  };
  const start = () => startMember({ clientUrl, peerUrl, log: 'stderr', flags: Object.fromEntries(flagsWith({})) });
  return { folder, check, start };
}

it.each(Object.entries(faults).flatMap(([step, all]) => all.map((flags) => [step, flags] as const)))(
  '--check-config and the start both fail in the step %s: %j',
  async (step, flags) => {
    const { folder, check, start } = await prepare(flags);
    const checks = startSteps[step as keyof typeof startSteps].rehearse.map(([name]) => name);
    const stderr = expect.stringMatching(new RegExp(`^(${checks.join('|')}): .*\n$`));
    expect(await check()).toMatchObject({ exitCode: 1, stderr });
    expect(existsSync(`${folder}/data`)).toBe(false);
    await expect(start().then((member) => member.stop())).rejects.toThrow();
    if (step === 'addresses') expect(existsSync(`${folder}/data/member`)).toBe(false);
  },
);

it('--check-config passes before the first start, beside the member, and after it', async () => {
  const { folder, check, start } = await prepare({ 'listen-metrics-urls': 'unix://DIR/socket' });
  const fine = { exitCode: 0, stderr: '' };
  expect(await check()).toMatchObject(fine);
  {
    await using _ = await start();
    expect(await check()).toMatchObject(fine);
    expect(existsSync(`${folder}/socket`)).toBe(true);
  }
  expect(await check()).toMatchObject(fine);
});

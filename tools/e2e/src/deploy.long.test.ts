import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Authority, type CertificateFiles } from './cluster/certificates.ts';
import { findHelm, parseManifests, plainValues, problemsOf, readPlainManifests, render } from './deploy/manifests.ts';
import { find, Pod, PodNetwork } from './deploy/pod.ts';
import { inRepository } from './programs/repository.ts';

/** Five members and a dozen short-lived programs take seconds, or minutes on a busy machine. */
const clusterMsMax = 300_000;

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-deploy-'));
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

const hasSystemd = spawnSync('systemd-analyze', ['--version']).status === 0;

it(`systemd takes the unit, and finds little to expose${hasSystemd ? '' : ' (SKIPPED: no systemd-analyze)'}`, () => {
  if (!hasSystemd) return;
  const unit = join(folder, 'quorate.service');
  const text = readFileSync(inRepository('deploy/systemd/quorate.service'), 'utf8');
  writeFileSync(unit, text.replace('/usr/local/bin/quorate', inRepository('bin/quorate')));
  const verified = spawnSync('systemd-analyze', ['verify', '--man=no', unit], { encoding: 'utf8' });
  expect(verified).toMatchObject({ status: 0, stderr: '' });
  // The scale runs from 0 to 100, and an unhardened service scores 96.
  execFileSync('systemd-analyze', ['security', '--offline=yes', '--no-pager', '--threshold=20', unit]);
});

it('systemd gives up on a member that ends right after each start', () => {
  const text = readFileSync(inRepository('deploy/systemd/quorate.service'), 'utf8');
  const setting = (name: string) => Number(new RegExp(`^${name}=(\\d+)$`, 'm').exec(text)?.[1]);
  // Each attempt may take some seconds in addition to the pause in front of it.
  const attemptSeconds = 5 + setting('RestartSec');
  expect(setting('StartLimitBurst') * attemptSeconds).toBeLessThan(setting('StartLimitIntervalSec'));
});

describe('on Kubernetes', () => {
  it('the manifests have only fields that it knows, with values that it takes', async () => {
    const problems = await Promise.all(readPlainManifests().map(problemsOf));
    expect(problems.flatMap((found) => found ?? [])).toEqual([]);
  });

  it('a start has six hours, to fetch and check a large database on a slow disk', () => {
    const [{ startupProbe }] = find(readPlainManifests(), 'StatefulSet', 'quorate').spec.template.spec.containers;
    expect(startupProbe.periodSeconds * startupProbe.failureThreshold).toBeGreaterThanOrEqual(6 * 3600);
  });

  it('neither scaling nor deleting the stateful set deletes a volume', () => {
    const { spec } = find(readPlainManifests(), 'StatefulSet', 'quorate');
    expect(spec.persistentVolumeClaimRetentionPolicy).toEqual({ whenScaled: 'Retain', whenDeleted: 'Retain' });
  });

  const helm = findHelm();
  it(`the chart makes these manifests, and others for other values${helm ? '' : ' (SKIPPED: no helm)'}`, async () => {
    if (!helm) return;
    expect(parseManifests(render(helm, plainValues))).toEqual(readPlainManifests());
    execFileSync(helm, ['lint', '--strict', inRepository('deploy/helm/quorate')]);
    const others = [
      [],
      ['tls.mode=none', 'backup.existingClaim=mine', 'serviceMonitor.enabled=true', 'replicaCount=5'],
      ['tls.mode=secrets', 'tls.secrets.member=m', 'tls.secrets.client=c', 'backup.enabled=false'],
      ['restore.existingClaim=old', 'restore.file=a.db', 'tls.certManager.issuerRef.name=ours'],
    ];
    for (const values of others) {
      const problems = await Promise.all(parseManifests(render(helm, values)).map(problemsOf));
      expect(problems.flatMap((found) => found ?? [])).toEqual([]);
    }
  });

  const isRoot = process.getuid?.() === 0;
  it(
    `the pods form a cluster, come back on other addresses, take in two more, and outlive a volume${isRoot ? '' : ' (SKIPPED: needs root)'}`,
    async () => {
      if (!isRoot) return;
      using authority = new Authority();
      const manifests = readPlainManifests();
      const certificate = find(manifests, 'Certificate', 'quorate-member').spec;
      const names = certificate.dnsNames.map((name: string) => `DNS:${name}`).join(',');
      const secrets = join(folder, 'secrets');
      mountSecret(join(secrets, 'member'), authority.issue(certificate.commonName, `${names},IP:127.0.0.1`));
      mountSecret(join(secrets, 'client'), authority.issue('root', ''));
      const network = new PodNetwork(folder, secrets);
      const isReady = (each: Pod) =>
        expect.poll(() => each.passes('readinessProbe'), { timeout: clusterMsMax }).toBe(true);
      const pod = (ordinal: number, from = manifests) => new Pod(ordinal, from, network);

      await using first = pod(0);
      await using second = pod(1);
      await using third = pod(2);
      const founders = [first, second, third];
      // The host names have to resolve before the pods start.
      for (const [at, each] of founders.entries()) network.setAddress(each.host, `127.77.0.${at + 1}`);
      for (const [at, each] of founders.entries()) await each.start(`127.77.0.${at + 1}`);
      for (const each of founders) await isReady(each);
      expect(await first.exec(['quoratectl', 'put', 'greeting', 'hello'])).toBe('OK\n');

      await second.stop();
      await second.start('127.77.0.22');
      await isReady(second);
      expect(await second.exec(['quoratectl', 'get', 'greeting', '--print-value-only'])).toBe('hello\n');

      // Follows "Scaling" in deploy/README.md: one pod after the other.
      await using fourth = pod(3, scaled(manifests, 4));
      await using fifth = pod(4, scaled(manifests, 5));
      for (const [at, each] of [fourth, fifth].entries()) {
        const add = ['quoratectl', 'member', 'add', each.name, `--peer-urls=https://${each.host}:2380`];
        // Refused with "unhealthy cluster" until all members have been connected for five seconds.
        await expect.poll(() => first.exec(add).catch(String), { timeout: clusterMsMax }).toContain('added to cluster');
        await each.start(`127.77.0.${at + 4}`);
        await isReady(each);
      }
      expect((await fifth.exec(['quoratectl', 'member', 'list'])).match(/started/g)).toHaveLength(5);

      await third.stop('SIGKILL');
      await third.start('127.77.0.33', 'a new one');
      await isReady(third);
      expect(await third.exec(['quoratectl', 'get', 'greeting', '--print-value-only'])).toBe('hello\n');
    },
    clusterMsMax,
  );

  it.runIf(isRoot && helm)(
    'with secrets of a shared authority, only a member’s certificate passes as one',
    async () => {
      using authority = new Authority();
      const values = ['tls.mode=secrets', 'tls.secrets.member=m', 'tls.secrets.client=c', 'replicaCount=1'];
      const manifests = parseManifests(render(helm ?? '', values));
      const own = mkdtempSync(join(folder, 'shared-'));
      const member = authority.issue('any', 'DNS:*.quorate-peers.default.svc,IP:127.77.1.1');
      const client = authority.issue('root', 'DNS:app.default.svc');
      mountSecret(join(own, 'secrets/member'), member);
      mountSecret(join(own, 'secrets/client'), client);
      await using pod = new Pod(0, manifests, new PodNetwork(own, join(own, 'secrets')));
      await pod.start('127.77.1.1');
      await expect.poll(() => pod.passes('readinessProbe'), { timeout: clusterMsMax }).toBe(true);
      const listMembers = (files: CertificateFiles) =>
        new Promise((resolve) => {
          const [ca, cert, key] = [files.ca, files.cert, files.key].map((file) => readFileSync(file));
          get('https://127.77.1.1:2380/members', { ca, cert, key, agent: false }, (response) =>
            resolve(response.resume().statusCode),
          ).on('error', () => resolve('refused'));
        });
      expect(await listMembers(member)).toBe(200);
      expect(await listMembers(client)).toBe('refused');
    },
  );
});

/** Writes a certificate in the layout of a kubernetes.io/tls secret. */
function mountSecret(target: string, { ca, cert, key }: CertificateFiles): void {
  mkdirSync(target, { recursive: true });
  for (const [name, file] of Object.entries({ 'ca.crt': ca, 'tls.crt': cert, 'tls.key': key })) {
    symlinkSync(file, join(target, name));
  }
}

/** The manifests after an upgrade to another number of replicas, as a new pod sees them. */
function scaled(manifests: ReturnType<typeof readPlainManifests>, replicas: number) {
  return manifests.map((manifest) => {
    if (manifest.kind !== 'ConfigMap') return manifest;
    const [founder = ''] = manifest.data.ETCD_INITIAL_CLUSTER.split(',');
    const members = Array.from({ length: replicas }, (_, at) => founder.replaceAll('quorate-0', `quorate-${at}`));
    const data = { ...manifest.data, ETCD_INITIAL_CLUSTER: members.join(','), ETCD_INITIAL_CLUSTER_STATE: 'existing' };
    return { ...manifest, data };
  });
}

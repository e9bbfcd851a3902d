// Starts the files of the image that stands in for etcd's as installers do. tools/e2e/kubeadm.sh runs whole clusters.

import { execFile, execFileSync } from 'node:child_process';
import { chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { etcdVersion } from '@quorate/protocol/conventions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Container, type Image, makeImage } from './deploy/container.ts';
import type { Manifest } from './deploy/manifests.ts';
import { findKubeadm, hasMicromamba, writeStaticPod } from './kubernetes/kubeadm.ts';
import { builtExecutables } from './programs/executables.ts';
import { inRepository } from './programs/repository.ts';

const run = promisify(execFile);
const names = execFileSync(inRepository('deploy/container/image-name.sh'), ['etcd'], { encoding: 'utf8' })
  .trim()
  .split('\n');
const [, imageRepository = '', ownTag = ''] = /^(.*)\/etcd:(.*)$/.exec(names[0] ?? '') ?? [];

it('the image has a tag of its own release, and those of etcd', () => {
  expect(ownTag).toMatch(new RegExp(`^${etcdVersion}-quorate\\.\\d+\\.\\d+\\.\\d+`));
  expect(names.slice(1)).toEqual([
    `${imageRepository}/etcd:${etcdVersion}-0`,
    `${imageRepository}/etcd:v${etcdVersion}`,
  ]);
});

describe.runIf(process.platform === 'linux' && process.getuid?.() === 0)('the drop-in image', () => {
  let folder: string;
  let image: Image;

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-drop-in-'));
    image = makeImage('etcd', join(builtExecutables(), 'quorate'), join(folder, 'image'));
  }, 600_000);

  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  /** Starts a static pod as the kubelet does, and checks its probes. */
  async function startPod(pod: Manifest, host: string): Promise<Container> {
    const [{ command, volumeMounts, ports = [], ...probes }] = pod.spec.containers;
    const mounts = volumeMounts.map(({ name, mountPath }: Manifest) => {
      const path = join(host, pod.spec.volumes.find((volume: Manifest) => volume.name === name).hostPath.path);
      mkdirSync(path, { recursive: true });
      return [mountPath, path];
    });
    const container = new Container({ ...image, entryPoint: command, command: [] }, Object.fromEntries(mounts));
    try {
      await container.serving();
      for (const probe of [probes.livenessProbe, probes.readinessProbe, probes.startupProbe].filter(Boolean)) {
        const { host: address, port, path } = probe.httpGet;
        const number = ports.find(({ name }: Manifest) => name === port)?.containerPort ?? port;
        await expect.poll(() => container.statusOf(`http://${address}:${number}${path}`)).toBe(200);
      }
      return container;
    } catch (error) {
      await container[Symbol.asyncDispose]();
      throw error;
    }
  }

  // The oldest and the newest kubeadm of conda-forge. With the tag of etcd 3.5, the manifest is that of a running
  // cluster in which only the image is changed.
  it.runIf(hasMicromamba()).each([
    { version: '1.17.2', format: 'v1beta2', imageTag: ownTag, flag: '--listen-metrics-urls' },
    { version: '1.34.3', format: 'v1beta4', imageTag: ownTag, flag: '--feature-gates=InitialCorruptCheck' },
    { version: '1.34.3', format: 'v1beta4', imageTag: '3.5.21-0', flag: '--experimental-initial-corrupt-check' },
  ])(
    'runs the manifest of kubeadm $version for the tag $imageTag, and restores its snapshot',
    { timeout: 600_000 },
    async ({ flag, ...settings }) => {
      const kubeadm = findKubeadm(settings.version);
      if ('missing' in kubeadm) throw new Error(`kubeadm could not be installed: ${kubeadm.missing}`);
      const host = mkdtempSync(join(folder, 'host-'));
      const pod = writeStaticPod(kubeadm.path, host, { ...settings, imageRepository });
      expect(pod.spec.containers[0].image).toBe(`${imageRepository}/etcd:${settings.imageTag}`);
      expect(pod.spec.containers[0].command).toContainEqual(expect.stringContaining(flag));
      const pki = '/etc/kubernetes/pki/etcd';
      const tls = [`--cacert=${pki}/ca.crt`, `--cert=${pki}/server.crt`, `--key=${pki}/server.key`];
      const etcdctl = ['etcdctl', '--endpoints=https://127.0.0.1:2379', ...tls];

      await using first = await startPod(pod, host);
      await first.exec(...etcdctl, 'put', '/registry/namespaces/shop', 'kept');
      await first.exec(...etcdctl, 'snapshot', 'save', '/var/lib/etcd/snapshot.db');
      await first.exec(...etcdctl, 'del', '/registry/namespaces/shop');
      await first.exec(
        ...etcdctl,
        '--data-dir=/var/lib/etcd/restore',
        'snapshot',
        'restore',
        '/var/lib/etcd/snapshot.db',
      );
      expect(await first.stop('SIGTERM')).toBe(0);

      pod.spec.volumes.find(({ name }: Manifest) => name === 'etcd-data').hostPath.path = '/var/lib/etcd/restore';
      await using second = await startPod(pod, host);
      expect(await second.exec(...etcdctl, 'get', '/registry/namespaces/shop', '--print-value-only')).toBe('kept\n');
    },
  );

  const etcd = '/usr/local/bin/etcd';
  const metrics = 'http://127.0.0.1:2381';

  it.each([
    { way: 'docker run', user: '0:0', command: undefined, environment: {} },
    {
      way: 'Talos: gates twice, user 60',
      user: '60:60',
      command: [etcd, '--feature-gates=InitialCorruptCheck=true', '--feature-gates=CompactHashCheck=true'],
      environment: {},
    },
    {
      way: 'RKE2: a file with old keys',
      user: '0:0',
      command: ['etcd', '--config-file=/var/lib/etcd/config'],
      environment: {},
    },
    {
      way: 'kubespray: old variables',
      user: '0:0',
      command: [etcd],
      environment: { ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: 'True' },
    },
  ])('starts as in $way', async ({ user, command = image.command, environment }) => {
    const data = mkdtempSync(join(folder, 'data-'));
    chownSync(data, Number.parseInt(user, 10), Number.parseInt(user, 10));
    writeFileSync(join(data, 'config'), `listen-metrics-urls: ${metrics}\nexperimental-initial-corrupt-check: true\n`);
    const variables = { ...image.environment, ETCD_LISTEN_METRICS_URLS: metrics, ...environment };
    await using container = new Container(
      { ...image, user, command, environment: variables },
      { '/var/lib/etcd': data },
    );
    await container.serving();
    expect(await container.statusOf(`${metrics}/health?serializable=true`)).toBe(200);
    expect(await container.exec('etcdctl', 'endpoint', '--cluster', 'status')).toContain(etcdVersion);
    expect(await container.exec('etcdctl', 'endpoint', '--cluster', 'health')).toContain('is healthy');
  });

  it('has programs that work when they are copied out one by one', async () => {
    for (const [name, word] of Object.entries({ etcd: '--version', etcdctl: 'version', etcdutl: 'version' })) {
      const alone = mkdtempSync(join(folder, 'alone-'));
      await run('cp', ['--no-dereference', join(image.root, 'usr/local/bin', name), alone]);
      expect((await run(join(alone, name), [word])).stdout).toMatch(
        new RegExp(`^${name} version: ${etcdVersion}\n`, 'i'),
      );
    }
  });
});

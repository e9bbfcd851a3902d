import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, type FoundProgram, fetchOnce } from '@quorate/real-etcd';
import { containerAddress } from '../deploy/container.ts';
import { type Manifest, parseManifests } from '../deploy/manifests.ts';

/** Bounds a download that hangs. It takes seconds, and half a minute more if micromamba has no index yet. */
const installMsMax = 300_000;

/** Finds a version of kubeadm in the cache, or installs it there from conda-forge. */
export function findKubeadm(version: string): FoundProgram {
  const found = fetchOnce(join(cacheFolder(), `kubeadm-${version}`), (staging) => {
    const prefix = join(staging, 'conda');
    const source = ['--override-channels', '--channel=conda-forge', '--no-deps', `kubernetes-node=${version}`];
    execFileSync('micromamba', ['create', '--yes', '--quiet', `--prefix=${prefix}`, ...source], {
      stdio: 'pipe',
      timeout: installMsMax,
    });
    copyFileSync(join(prefix, 'bin/kubeadm'), join(staging, 'kubeadm'));
    rmSync(prefix, { recursive: true });
  });
  return 'path' in found ? { path: join(found.path, 'kubeadm') } : found;
}

/** Whether kubeadm can be installed. */
export function hasMicromamba(): boolean {
  return spawnSync('micromamba', ['--version']).status === 0;
}

/** What kubeadm is told. */
export interface KubeadmSettings {
  readonly version: string;
  /** The version of kubeadm's configuration format. */
  readonly format: string;
  readonly imageRepository: string;
  readonly imageTag: string;
}

/** Has kubeadm write etcd's certificates and manifest into the folder `host` in place of `/`. Returns the manifest. */
export function writeStaticPod(kubeadm: string, host: string, settings: KubeadmSettings): Manifest {
  const { version, format, imageRepository, imageTag } = settings;
  const apiVersion = `kubeadm.k8s.io/${format}`;
  const documents = [
    {
      apiVersion,
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: containerAddress },
      nodeRegistration: { name: 'node1', criSocket: 'unix:///run/none.sock' },
    },
    {
      apiVersion,
      kind: 'ClusterConfiguration',
      kubernetesVersion: `v${version}`,
      etcd: { local: { imageRepository, imageTag, dataDir: '/var/lib/etcd' } },
    },
  ];
  mkdirSync(host, { recursive: true });
  writeFileSync(join(host, 'kubeadm.yaml'), documents.map((each) => JSON.stringify(each)).join('\n---\n'));
  for (const phase of ['certs etcd-ca', 'certs etcd-server', 'certs etcd-peer', 'etcd local']) {
    const words = ['init', 'phase', ...phase.split(' '), '--config=/kubeadm.yaml', `--rootfs=${host}`];
    execFileSync('unshare', ['--net', kubeadm, ...words], { stdio: 'pipe' });
  }
  const [pod] = parseManifests(readFileSync(join(host, 'etc/kubernetes/manifests/etcd.yaml'), 'utf8'));
  if (!pod) throw new Error(`kubeadm ${version} wrote an empty manifest`);
  return pod;
}

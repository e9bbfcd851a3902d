import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { freePort } from '@quorate/real-etcd';
import type { Authority } from '../cluster/certificates.ts';

const run = promisify(execFile);

const startMsMax = 120_000;

/** Where the programs are, and where they may write. */
export interface Folders {
  /** The folder with kube-apiserver, kube-controller-manager, kube-scheduler and kubectl. */
  readonly programs: string;
  readonly work: string;
}

/** The programs that run a Kubernetes cluster, apart from what runs on its nodes. */
export class ControlPlane {
  /** The address of the API for clients without a certificate, provided by `kubectl proxy`. */
  readonly api: string;
  readonly #folders: Folders;
  readonly #kubeconfig: string;
  readonly #apiServerFlags: readonly string[];
  readonly #children = new Map<string, ChildProcess>();

  private constructor(folders: Folders, kubeconfig: string, apiServerFlags: readonly string[], proxyPort: number) {
    this.#folders = folders;
    this.#kubeconfig = kubeconfig;
    this.#apiServerFlags = apiServerFlags;
    this.api = `http://127.0.0.1:${proxyPort}`;
  }

  /** Starts the programs on a cluster of etcd, and waits until the API is served. */
  static async start(
    folders: Folders,
    authority: Authority,
    etcdServers: readonly string[],
    moreApiServerFlags: readonly string[] = [],
  ): Promise<ControlPlane> {
    const port = await freePort();
    const proxyPort = await freePort();
    const server = authority.issue('kube-apiserver', 'IP:127.0.0.1,IP:10.0.0.1,DNS:localhost');
    const administrator = authority.issue('administrator', '', 'system:masters');
    const kubeconfig = join(folders.work, 'kubeconfig');
    // JSON is valid YAML.
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'test',
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      clusters: [
        { name: 'test', cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority': server.ca } },
      ],
      users: [{ name: 'test', user: { 'client-certificate': administrator.cert, 'client-key': administrator.key } }],
    };
    writeFileSync(kubeconfig, JSON.stringify(config));
    const plane = new ControlPlane(
      folders,
      kubeconfig,
      [
        `--etcd-servers=${etcdServers.join()}`,
        `--etcd-cafile=${server.ca}`,
        `--etcd-certfile=${server.cert}`,
        `--etcd-keyfile=${server.key}`,
        // Every five minutes by default, which would be never in a short run.
        '--etcd-compaction-interval=20s',
        '--bind-address=127.0.0.1',
        '--advertise-address=127.0.0.1',
        `--secure-port=${port}`,
        `--tls-cert-file=${server.cert}`,
        `--tls-private-key-file=${server.key}`,
        `--client-ca-file=${server.ca}`,
        '--authorization-mode=Node,RBAC',
        '--service-cluster-ip-range=10.0.0.0/24',
        '--service-account-issuer=https://kubernetes.default.svc',
        `--service-account-key-file=${server.key}`,
        `--service-account-signing-key-file=${server.key}`,
        '--endpoint-reconciler-type=none',
        ...moreApiServerFlags,
      ],
      proxyPort,
    );
    plane.startApiServer();
    const asClient = [
      `--kubeconfig=${kubeconfig}`,
      '--leader-elect=false',
      '--bind-address=127.0.0.1',
      // The defaults of 20 and 50 requests a second would take most of the time of a short run.
      '--kube-api-qps=1000',
      '--kube-api-burst=1000',
    ];
    try {
      await plane.ready();
      plane.#spawn('kube-controller-manager', [
        ...asClient,
        `--secure-port=${await freePort()}`,
        `--root-ca-file=${server.ca}`,
        `--service-account-private-key-file=${server.key}`,
        '--use-service-account-credentials',
      ]);
      plane.#spawn('kube-scheduler', [...asClient, `--secure-port=${await freePort()}`]);
      plane.#spawn('kubectl', [`--kubeconfig=${kubeconfig}`, 'proxy', `--port=${proxyPort}`]);
    } catch (error) {
      await plane.stop();
      throw error;
    }
    return plane;
  }

  startApiServer(moreFlags: readonly string[] = []): void {
    this.#spawn('kube-apiserver', [...this.#apiServerFlags, ...moreFlags]);
  }

  /** Kills the API server. Resolves once it has ended. */
  async killApiServer(): Promise<void> {
    await end(this.#children.get('kube-apiserver'));
  }

  /** Resolves once the API server reports that it is ready. */
  async ready(): Promise<void> {
    for (const giveUpMs = performance.now() + startMsMax; ; await wait(500)) {
      try {
        await this.kubectl('get', '--raw=/readyz');
        return;
      } catch (error) {
        const ended = this.#children.get('kube-apiserver')?.exitCode;
        if (typeof ended === 'number') throw new Error(`kube-apiserver ended with code ${ended}`, { cause: error });
        if (performance.now() > giveUpMs) throw new Error('the API server did not get ready', { cause: error });
      }
    }
  }

  /** Runs kubectl as an administrator, and returns what it prints. */
  async kubectl(...words: readonly string[]): Promise<string> {
    const { stdout } = await run(
      join(this.#folders.programs, 'kubectl'),
      [`--kubeconfig=${this.#kubeconfig}`, ...words],
      {
        maxBuffer: 1 << 28,
      },
    );
    return stdout.trim();
  }

  /** Creates an object, or changes it to what is given. */
  async apply(object: object): Promise<void> {
    const file = join(this.#folders.work, 'applied.json');
    writeFileSync(file, JSON.stringify(object));
    await this.kubectl('apply', `--filename=${file}`);
  }

  /** The last lines that each program logged. */
  get logTails(): string {
    const tails = [...this.#children.keys()].map((name) => {
      const lines = readFileSync(this.#logFile(name), 'utf8').split('\n');
      return `--- ${name}\n${lines.slice(-100).join('\n')}`;
    });
    return tails.join('\n');
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#children.values()].map(end));
  }

  #spawn(name: string, flags: readonly string[]): void {
    const log = openSync(this.#logFile(name), 'a');
    const child = spawn(join(this.#folders.programs, name), [...flags], {
      cwd: this.#folders.work,
      env: { PATH: '/usr/bin:/bin', HOME: this.#folders.work },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.#children.set(name, child);
  }

  #logFile(name: string): string {
    return join(this.#folders.work, `${name}.log`);
  }
}

async function end(child: ChildProcess | undefined): Promise<void> {
  if (!child || child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise((resolve) => child.once('close', resolve));
  child.kill('SIGKILL');
  await ended;
}

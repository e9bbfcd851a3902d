import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MemberProcess } from '../process/member-process.ts';
import { inRepository } from '../programs/repository.ts';
import type { Manifest } from './manifests.ts';

/** Replaces the Kubernetes cluster's DNS with a hosts file, and its volumes with a folder for each pod. */
export class PodNetwork {
  readonly folder: string;
  /** The folder with the secrets, under the same paths as in a pod. */
  readonly secrets: string;
  readonly #addresses = new Map<string, string>();

  constructor(folder: string, secrets: string) {
    this.folder = folder;
    this.secrets = secrets;
  }

  get hostsFile(): string {
    return join(this.folder, 'hosts');
  }

  /** Sets or changes the address of a host name. */
  setAddress(host: string, address: string): void {
    this.#addresses.set(host, address);
    const lines = [...this.#addresses].map(([name, at]) => `${at} ${name}\n`);
    writeFileSync(this.hostsFile, `127.0.0.1 localhost\n${lines.join('')}`);
  }
}

/**
 * Runs a pod of the stateful set as a process on its own address, with the arguments and environment from the manifest.
 */
export class Pod implements AsyncDisposable {
  readonly name: string;
  readonly host: string;
  #address = '';
  #member: MemberProcess | undefined;
  readonly #manifests: readonly Manifest[];
  readonly #network: PodNetwork;

  constructor(ordinal: number, manifests: readonly Manifest[], network: PodNetwork) {
    const set = find(manifests, 'StatefulSet');
    this.name = `${set.metadata.name}-${ordinal}`;
    this.host = `${this.name}.${set.spec.serviceName}.default.svc`;
    this.#manifests = manifests;
    this.#network = network;
  }

  /** Starts the container. As in Kubernetes, the address may change with every start. */
  async start(address: string, volume: 'its own' | 'a new one' = 'its own'): Promise<void> {
    this.#address = address;
    this.#network.setAddress(this.host, address);
    const data = join(this.#network.folder, this.name);
    mkdirSync(data, { recursive: true });
    const { args } = this.#container();
    const words = args.map((arg: string) => this.#here(arg).replace('/var/lib/quorate', data));
    const mount = volume === 'a new one' ? ['sh', '-c', 'mount -t tmpfs volume "$0" && exec "$@"', data] : [];
    this.#member = await MemberProcess.prepare({ kind: 'quorate', name: this.name, environment: this.#environment() });
    this.#member.startThrough(this.#inNamespace(mount));
    this.#member.startWithOnly(words);
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await this.#member?.stop(signal);
    await this.#member?.[Symbol.asyncDispose]();
  }

  /** Whether one of the manifest's probes succeeds. */
  async passes(probe: 'livenessProbe' | 'readinessProbe'): Promise<boolean> {
    const container = this.#container();
    const { path, port } = container[probe].httpGet;
    const { containerPort } = container.ports.find(({ name }: { name: string }) => name === port);
    return fetch(`http://${this.#address}:${containerPort}${path}`).then(
      (response) => response.ok,
      () => false,
    );
  }

  /** Runs `kubectl exec POD -- WORDS` and returns the output. */
  async exec(words: readonly string[]): Promise<string> {
    const [program = '', ...args] = this.#inNamespace([inRepository(`bin/${words[0]}`), ...words.slice(1)]);
    return (await promisify(execFile)(program, args, { env: this.#environment() })).stdout;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop('SIGKILL');
  }

  #container() {
    return find(this.#manifests, 'StatefulSet').spec.template.spec.containers[0];
  }

  #environment(): Record<string, string> {
    const { env, envFrom } = this.#container();
    const own = env.map(({ name, value }: { name: string; value?: string }) => [name, value ?? this.name]);
    const founding = envFrom.flatMap(({ configMapRef }: { configMapRef: { name: string } }) =>
      Object.entries(find(this.#manifests, 'ConfigMap', configMapRef.name).data),
    );
    const here = [...founding, ...own].map(([name, value]) => [name, this.#here(value)]);
    return { PATH: process.env.PATH ?? '', ...Object.fromEntries(here) };
  }

  /** Fills in what differs between pods here: the address, and the folder with the secrets. */
  #here(text: string): string {
    return text
      .replaceAll('$(POD_NAME)', this.name)
      .replace('//0.0.0.0:', `//${this.#address}:`)
      .replace('//localhost:', `//${this.host}:`)
      .replace('/etc/quorate', this.#network.secrets);
  }

  #inNamespace(words: readonly string[]): string[] {
    const script = 'mount --bind "$0" /etc/hosts && exec "$@"';
    return ['unshare', '--mount', 'sh', '-c', script, this.#network.hostsFile, ...words];
  }
}

/** Finds the only manifest of a kind, or the one with the given name. */
export function find(manifests: readonly Manifest[], kind: string, name?: string): Manifest {
  const found = manifests.find((each) => each.kind === kind && (name === undefined || each.metadata.name === name));
  if (!found) throw new Error(`there is no ${kind} ${name ?? ''}`);
  return found;
}

import { type ChildProcess, execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Artifact } from '../acceptance/artifact.ts';
import { LogCollector } from '../process/log-collector.ts';
import { inRepository } from '../programs/repository.ts';

const run = promisify(execFile);

/** The path to the tools that stand in for a container runtime. The image's own programs are in its first folder. */
const systemPath = '/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** A member starts in about a second, but can take many times longer on a busy machine. */
const readyMsMax = 60_000;

/** The address that a container has besides loopback. */
export const containerAddress = '10.77.0.1';

/** An image's files, and how the Containerfile says to start them. */
export interface Image {
  readonly root: string;
  readonly user: string;
  readonly workingDirectory: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly entryPoint: readonly string[];
  readonly command: readonly string[];
  readonly health: readonly string[];
}

/** Lays out the files of a stage of the Containerfile in the folder `root`. */
export function makeImage(target: 'quorate' | 'etcd', executable: string, root: string): Image {
  execFileSync(inRepository('deploy/container/root-filesystem.sh'), [executable, root]);
  return imageAt(target, root);
}

/** The image whose files are in the folder `root`. */
export function imageAt(target: 'quorate' | 'etcd', root: string): Image {
  // Container runtimes provide these. The server gives /dev/null to flock(1).
  for (const name of ['proc', 'dev']) mkdirSync(join(root, name), { recursive: true });
  writeFileSync(join(root, 'etc/resolv.conf'), '');
  writeFileSync(join(root, 'etc/hosts'), '127.0.0.1 localhost\n::1 localhost\n');
  writeFileSync(join(root, 'dev/null'), '');
  chmodSync(join(root, 'dev/null'), 0o666);
  const text = instructionsOf(target);
  const after = (word: string) => new RegExp(`^${word} (.*)$`, 'm').exec(text)?.[1] ?? '';
  const words = (line: string): string[] => (line === '' ? [] : JSON.parse(line.slice(line.indexOf('['))));
  return {
    root,
    user: after('USER'),
    workingDirectory: after('WORKDIR'),
    environment: Object.fromEntries(
      after('ENV')
        .split(' ')
        .map((pair) => pair.split('=')),
    ),
    entryPoint: words(after('ENTRYPOINT')),
    command: words(after('CMD')),
    health: words(after('HEALTHCHECK')),
  };
}

/** Runs the programs of an image as its user and with nothing but its files, in this machine's network. Needs root. */
export function imageArtifact({ root, user, workingDirectory, environment }: Image): Artifact {
  const [uid, gid] = user.split(':');
  const script = `mkdir -p "$0$1" && for path in "$1" /proc /etc/resolv.conf; do mount --rbind "$path" "$0$path" || exit; done
    shift && exec env "$@"`;
  const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
  const enter = [
    '/usr/bin/unshare',
    `--root=${root}`,
    `--wd=${workingDirectory}`,
    `--setgid=${gid}`,
    `--setuid=${uid}`,
  ];
  return {
    command: (program, folder) => [
      'unshare',
      '--mount',
      'sh',
      '-c',
      script,
      root,
      folder,
      ...variables,
      ...enter,
      program,
    ],
  };
}

/** The instructions of a stage, followed by those that it inherits. */
function instructionsOf(name: string): string {
  for (const stage of readFileSync(inRepository('deploy/container/Containerfile'), 'utf8').split(/^FROM /m)) {
    const [, parent = '', own] = /^(\S+) AS (\S+)/.exec(stage) ?? [];
    if (own === name) return stage + instructionsOf(parent);
  }
  return '';
}

/** Like a container runtime, runs a program with an image as its root, in namespaces of its own. Needs root. */
export class Container implements AsyncDisposable {
  readonly log = new LogCollector();
  readonly #image: Image;
  readonly #runtime: ChildProcess;
  readonly #ended: Promise<unknown[]>;

  /** `mounts` has a folder of this machine for each path in the container. */
  constructor(image: Image, mounts: Readonly<Record<string, string>> = {}) {
    this.#image = image;
    const binds = Object.entries(mounts).map(([path, folder]) => {
      mkdirSync(join(image.root, path), { recursive: true });
      return `mount --bind '${folder}' '${join(image.root, path)}'`;
    });
    const network = ['ip link set lo up', `ip address add ${containerAddress} dev lo`];
    const script = [...network, ...binds, 'exec unshare "$@"'].join(' && ');
    const isolation = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc', `--root=${image.root}`];
    const process1 = [`--wd=${image.workingDirectory}`, ...this.#asUser(), ...image.entryPoint, ...image.command];
    this.#runtime = spawn('unshare', ['--net', '--mount', 'sh', '-c', script, 'sh', ...isolation, ...process1], {
      env: { ...image.environment, PATH: systemPath },
    });
    this.#runtime.stderr?.setEncoding('utf8').on('data', (text: string) => this.log.append(text));
    this.#ended = once(this.#runtime, 'close');
  }

  /** Resolves once the member in it serves clients. Rejects if it ends first. */
  async serving(): Promise<void> {
    const early = this.#ended.then(() => Promise.reject(new Error(`the container ended:\n${this.log.tail()}`)));
    early.catch(() => {});
    await Promise.race([this.log.waitFor('ready to serve client requests', readyMsMax, 0), early]);
  }

  /** Runs a program of the image, as `docker exec` does, and returns all that it printed. */
  async exec(...words: readonly string[]): Promise<string> {
    const enter = ['--target', this.#pid(), '--mount', '--net', '--pid', '--root', '--wd', ...this.#asUser()];
    const { stdout, stderr } = await run('/usr/bin/nsenter', [...enter, ...words], { env: this.#image.environment });
    return stdout + stderr;
  }

  /** The HTTP status of a URL in the container's network. */
  async statusOf(url: string): Promise<number> {
    const script = 'fetch(process.argv[1]).then(({ status }) => process.stdout.write(String(status)))';
    const { stdout } = await run('nsenter', ['--target', this.#pid(), '--net', process.execPath, '-e', script, url]);
    return Number(stdout);
  }

  /** Sends a signal to process 1, and returns the exit status. */
  async stop(signal: NodeJS.Signals): Promise<unknown> {
    const pid = this.#pid();
    if (pid === '') throw new Error(`the container has ended:\n${this.log.tail()}`);
    process.kill(Number(pid), signal);
    return (await this.#ended)[0];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Process 1 would outlive the runtime if it has changed its user.
    const pid = this.#pid();
    if (pid === '') this.#runtime.kill('SIGKILL');
    else process.kill(Number(pid), 'SIGKILL');
    await this.#ended;
  }

  /** The id of process 1 as seen from outside, or an empty text if it does not run. */
  #pid(): string {
    return spawnSync('pgrep', ['-P', String(this.#runtime.pid)], { encoding: 'utf8' }).stdout.trim();
  }

  #asUser(): string[] {
    const [uid, gid] = this.#image.user.split(':');
    return [`--setgid=${gid}`, `--setuid=${uid}`];
  }
}

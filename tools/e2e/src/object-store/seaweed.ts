import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, openSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { freePort } from '@quorate/real-etcd';
import { eventually } from '../scenarios/suite/gateway.ts';

const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'quorate/seaweedfs');
const readyMsMax = 60_000;

/** SeaweedFS from PATH or the cache, or else from conda-forge if there is micromamba; undefined if it cannot be had. */
export function findSeaweed(): string | undefined {
  const find = () =>
    [...(process.env.PATH ?? '').split(delimiter), join(cache, 'bin')]
      .map((folder) => join(folder, 'weed'))
      .find((path) => existsSync(path));
  const found = find();
  if (found !== undefined) return found;
  const words = ['create', '--yes', '--quiet', '--prefix', cache, '--override-channels', '--channel', 'conda-forge'];
  try {
    execFileSync('micromamba', [...words, 'seaweedfs'], { stdio: 'ignore', timeout: 120_000 });
  } catch {
    return undefined;
  }
  return find();
}

/** A server with S3's protocol, which stores objects in a temporary folder. */
export class SeaweedServer implements AsyncDisposable {
  static readonly accessKey = 'id';
  static readonly secretKey = 'secret';
  static readonly bucket = 'backups';
  readonly port: number;
  readonly #filer: string;
  readonly #folder: string;
  readonly #process: ChildProcess;

  private constructor(port: number, filer: string, folder: string, process: ChildProcess) {
    this.port = port;
    this.#filer = filer;
    this.#folder = folder;
    this.#process = process;
  }

  static async start(program: string): Promise<SeaweedServer> {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-s3-'));
    const credentials = [{ accessKey: SeaweedServer.accessKey, secretKey: SeaweedServer.secretKey }];
    const identity = { name: 'backups', credentials, actions: ['Admin', 'Read', 'Write', 'List'] };
    await writeFile(join(folder, 's3.json'), JSON.stringify({ identities: [identity] }));
    const port = await freePort();
    const filerPort = await freePort();
    const others = [
      'master.port',
      'master.port.grpc',
      'volume.port',
      'volume.port.grpc',
      'filer.port.grpc',
      's3.port.grpc',
    ];
    const flags = await Promise.all(others.map(async (name) => `-${name}=${await freePort()}`));
    const log = openSync(join(folder, 'log'), 'w');
    const words = [
      ...['server', `-dir=${folder}`, '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-volume.max=5', ...flags],
      ...['-master.volumeSizeLimitMB=64', `-filer.port=${filerPort}`, '-s3', `-s3.port=${port}`, '-s3.port.iceberg=0'],
      `-s3.config=${join(folder, 's3.json')}`,
    ];
    const filer = `http://127.0.0.1:${filerPort}/buckets/${SeaweedServer.bucket}/`;
    const server = new SeaweedServer(port, filer, folder, spawn(program, words, { stdio: ['ignore', log, log] }));
    await server.#ready(`http://127.0.0.1:${port}/status`, 'GET');
    await server.#ready(filer, 'POST');
    return server;
  }

  /** Repeats a request until it succeeds. */
  async #ready(url: string, method: string): Promise<void> {
    const isDone = async () => (await fetch(url, { method })).ok;
    await eventually(`response of SeaweedFS (see ${this.#folder}/log)`, isDone, readyMsMax);
  }

  /** Removes all objects below a prefix of the bucket. */
  async empty(prefix: string): Promise<void> {
    const { ok, status } = await fetch(`${this.#filer}${prefix}?recursive=true`, { method: 'DELETE' });
    if (!ok) throw new Error(`SeaweedFS does not remove ${prefix}: status ${status}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const ended = once(this.#process, 'exit');
    this.#process.kill('SIGKILL');
    await ended;
    await rm(this.#folder, { recursive: true, force: true });
  }
}

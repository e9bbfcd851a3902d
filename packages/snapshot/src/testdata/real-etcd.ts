import { execFileSync } from 'node:child_process';
import { MemberProcess } from '../../../../tools/e2e/src/process/member-process.ts';

/** Runs etcdutl or etcdctl. Throws an error with its output if it fails. */
export function runTool(folder: string, tool: 'etcdutl' | 'etcdctl', args: readonly string[]): string {
  return execFileSync(`${folder}/${tool}`, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

/** The response fields that the tests use. */
export interface GatewayResponse {
  readonly kvs?: unknown[];
  readonly ID?: string;
}

export interface EtcdOptions {
  readonly dataDirectory: string;
  readonly name?: string;
  readonly more?: readonly string[];
}

/** A running etcd with one member. Tests access it through its JSON gateway. */
export class RealEtcd {
  readonly endpoint: string;
  readonly #member: MemberProcess;

  private constructor(member: MemberProcess) {
    this.#member = member;
    this.endpoint = member.endpoint;
  }

  static async start({ dataDirectory, name = 'default', more = [] }: EtcdOptions): Promise<RealEtcd> {
    const quick = ['--heartbeat-interval=10', '--election-timeout=100', '--unsafe-no-fsync'];
    const flags = [`--data-dir=${dataDirectory}`, ...quick, ...more];
    return new RealEtcd(await MemberProcess.single({ kind: 'etcd', name, flags }));
  }

  /** Calls a method of the gateway, such as `kv/put`. */
  async call(method: string, request: object): Promise<GatewayResponse> {
    const response = await fetch(`${this.endpoint}/v3/${method}`, { method: 'POST', body: JSON.stringify(request) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method}: ${text}`);
    return JSON.parse(text) as GatewayResponse;
  }

  put(key: string, value: string): Promise<GatewayResponse> {
    return this.call('kv/put', { key: base64(key), value: base64(value) });
  }

  /** All keys with their values and revisions, as returned by etcd. */
  async everything(): Promise<unknown[]> {
    const response = await this.call('kv/range', { key: base64('\0'), range_end: base64('\0') });
    return response.kvs ?? [];
  }

  async stop(): Promise<void> {
    await this.#member.stop();
    await this.#member[Symbol.asyncDispose]();
  }
}

export function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}

import { execFile, spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { createCertificate } from '@quorate/go-net';
import { MemberProcess } from '../process/member-process.ts';
import { TlsFiles } from '../process/tls-files.ts';
import { bareEnvironment } from '../programs/bare-environment.ts';
import type { Artifact } from './artifact.ts';

const dayMs = 86_400_000;

/** The programs get no other variables. With these, AWS's client looks nowhere else for credentials. */
const environment = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret', AWS_EC2_METADATA_DISABLED: 'true' };

/** A member of an artifact with TLS, JWT and profiles, and the commands that talk to it. */
export class Installation implements AsyncDisposable {
  readonly artifact: Artifact;
  readonly member: MemberProcess;
  readonly #authority = TlsFiles.authority('ca', 3650);
  /** What `quoratectl` needs to reach the member. */
  readonly clientFlags: string[];

  private constructor(artifact: Artifact, member: MemberProcess) {
    this.artifact = artifact;
    this.member = member;
    const patience = ['--dial-timeout=60s', '--command-timeout=60s'];
    this.clientFlags = [
      `--endpoints=https://localhost:${member.clientPort}`,
      `--cacert=${this.path('ca')}`,
      ...patience,
    ];
  }

  /** Reserves ports and a folder, without starting anything. */
  static async prepare(artifact: Artifact): Promise<Installation> {
    const member = await MemberProcess.prepare({ kind: 'quorate', scheme: 'https', peerScheme: 'https', environment });
    // An image runs as a user of its own.
    chmodSync(member.folder, 0o777);
    member.runAs('quorate', artifact.command('quorate', member.folder));
    const installation = new Installation(artifact, member);
    installation.#writeKeys();
    return installation;
  }

  get authority(): string {
    return this.#authority.certificate;
  }

  /** A path in the folder that the programs share with the test. */
  path(name: string): string {
    return join(this.member.folder, name);
  }

  /** Starts the member with more flags, and waits until it serves clients. */
  async start(...flags: readonly string[]): Promise<void> {
    const tls = [`--cert-file=${this.path('cert')}`, `--key-file=${this.path('key')}`, '--peer-auto-tls'];
    const tokens = `--auth-token=jwt,priv-key=${this.path('jwt')},sign-method=RS256`;
    this.member.startWith([...tls, tokens, '--enable-pprof', ...flags]);
    await this.member.ready();
  }

  /** Runs `quoratectl` against the member, and returns its standard output. */
  ctl(...words: readonly string[]): Promise<string> {
    return this.ctlThrough([], ...this.clientFlags, ...words);
  }

  /** Runs `quoratectl` through another program, and with only these arguments. */
  async ctlThrough(through: readonly string[], ...words: readonly string[]): Promise<string> {
    const [program = '', ...args] = [...through, ...this.artifact.command('quoratectl', this.member.folder), ...words];
    return (await promisify(execFile)(program, args, this.#spawnOptions)).stdout;
  }

  /** Starts a program that keeps running. Resolves when it prints `text`, and rejects if it ends first. */
  async launch(name: 'quorate' | 'quoratectl', words: readonly string[], text: string): Promise<AsyncDisposable> {
    const [program = '', ...args] = [...this.artifact.command(name, this.member.folder), ...words];
    const child = spawn(program, args, this.#spawnOptions);
    const ended = once(child, 'close');
    let output = '';
    await new Promise((resolve, reject) => {
      ended.then(() => reject(new Error(`${name} ${words[0]} has ended: ${output}`)), reject);
      for (const stream of [child.stdout, child.stderr]) {
        stream.on('data', (bytes) => {
          output += bytes;
          if (output.includes(text)) resolve(undefined);
        });
      }
    });
    return {
      async [Symbol.asyncDispose]() {
        child.kill('SIGTERM');
        await ended;
      },
    };
  }

  /** The body of the member's response to a GET, or to a POST of `json`. Rejects unless the status is 200. */
  async ask(path: string, json?: object, headers: Readonly<Record<string, string>> = {}): Promise<Buffer> {
    const options = { method: json ? 'POST' : 'GET', headers, ca: this.authority, agent: false };
    const sent = request(`${this.member.endpoint}${path}`, options).end(json && JSON.stringify(json));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const body = await buffer(response);
    if (response.statusCode !== 200) throw new Error(`${path}: status ${response.statusCode}: ${body}`);
    return body;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.member[Symbol.asyncDispose]();
  }

  get #spawnOptions() {
    return { cwd: this.member.folder, env: { ...bareEnvironment(), ...environment } };
  }

  #writeKeys(): void {
    const { certificate, key } = createCertificate({
      commonName: 'member',
      hosts: ['127.0.0.1', 'localhost', 'quorate.test', 'm1.quorate.test'],
      notBefore: new Date(Date.now() - dayMs),
      notAfter: new Date(Date.now() + 365 * dayMs),
      issuer: { commonName: 'ca', key: this.#authority.privateKey },
    });
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const jwt = privateKey.export({ type: 'pkcs1', format: 'pem' });
    for (const [name, text] of Object.entries({ ca: this.authority, cert: certificate, key, jwt })) {
      writeFileSync(this.path(name), text);
    }
  }
}

import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findRealEtcd } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MemberProcess } from '../../../../../tools/e2e/src/process/member-process.ts';
import { type Chain, chains } from '../testdata/chains.ts';

const etcd = findRealEtcd('etcd', '3.7');
const etcdctl = findRealEtcd('etcdctl', '3.7');
const programs = 'path' in etcd && 'path' in etcdctl ? { etcd: etcd.path, etcdctl: etcdctl.path } : undefined;
if (programs === undefined) console.warn('etcd 3.7 is missing, so its verdicts on the chains are not compared', etcd);

describe.runIf(programs !== undefined)('etcd judges the chains as the table says', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-chains-'));
  const file = (name: string) => join(folder, name);
  const members: MemberProcess[] = [];
  const all = chains();

  function write({ presented, trusted }: Chain, name: string): void {
    const [leaf] = presented;
    if (leaf === undefined) throw new Error('there is no certificate');
    writeFileSync(file(`${name}.pem`), presented.map(({ pem }) => pem).join(''));
    writeFileSync(file(`${name}.key`), leaf.privateKey.export({ type: 'pkcs8', format: 'pem' }));
    writeFileSync(file(`${name}-ca.pem`), trusted.map(({ pem }) => pem).join(''));
  }

  /** Starts a member and returns its endpoint once it serves clients. */
  async function start(name: string, ...flags: readonly string[]): Promise<string> {
    const member = await MemberProcess.single({
      kind: 'etcd',
      program: [programs?.etcd ?? ''],
      name,
      scheme: 'https',
      flags,
    });
    members.push(member);
    return member.endpoint;
  }

  /** Whether etcdctl gets an answer. */
  function answers(endpoint: string, ...flags: readonly string[]): Promise<boolean> {
    const limits = ['--dial-timeout=2s', '--command-timeout=2s'];
    return new Promise((resolve) => {
      execFile(programs?.etcdctl ?? '', ['--endpoints', endpoint, ...limits, ...flags, 'get', 'x'], (error) =>
        resolve(error === null),
      );
    });
  }

  let strict = '';
  let changing = '';
  beforeAll(async () => {
    const [first] = all;
    if (first === undefined) throw new Error('there are no chains');
    write(first, 'first');
    write(first, 'changing');
    writeFileSync(file('all-ca.pem'), all.flatMap(({ trusted }) => trusted.map(({ pem }) => pem)).join(''));
    const own = ['--cert-file', file('first.pem'), '--key-file', file('first.key')];
    strict = await start('strict', ...own, '--client-cert-auth', '--trusted-ca-file', file('all-ca.pem'));
    changing = await start('changing', '--cert-file', file('changing.pem'), '--key-file', file('changing.key'));
  });

  afterAll(async () => {
    for (const member of members) await member[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  // etcd reads its certificate for each connection, so one member can present all of them in turn.
  it.each(all)('$title', async (chain) => {
    write(chain, 'client');
    write(chain, 'changing');
    const certificate = ['--cert', file('client.pem'), '--key', file('client.key'), '--insecure-skip-tls-verify'];
    const verdicts = await Promise.all([
      answers(strict, '--insecure-transport=false', ...certificate),
      answers(changing, '--cacert', file('changing-ca.pem')),
    ]);
    expect(verdicts).toEqual([chain.asClient === 'accepted', chain.asServer === 'accepted']);
  });
});

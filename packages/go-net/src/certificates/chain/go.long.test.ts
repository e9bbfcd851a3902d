import { execFileSync, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Authorities } from '../authorities/authorities.ts';
import { alteredChains, type GeneratedChain, namedChains } from '../testdata/generated-chains.ts';
import type { Made } from '../testdata/make-certificate.ts';
import { checkServerName } from './check-server-name.ts';
import { verifyChain } from './verify-chain.ts';

const hasGo = spawnSync('go', ['version']).status === 0;

const base64 = (made: readonly Made[]) => made.map(({ pem }) => pem.replace(/-----.*?-----|\s/g, ''));
const parsed = (made: readonly Made[]) => made.map(({ pem }) => new X509Certificate(pem));

/** For each host, why the chain is refused, or an empty string. */
function ourRefusals({ presented, trusted, hosts }: GeneratedChain): string[] {
  let certificates: X509Certificate[] | undefined;
  let authorities: Authorities | undefined;
  return hosts.map((host) => {
    try {
      certificates ??= parsed(presented);
      authorities ??= new Authorities(parsed(trusted));
      const [leaf] = verifyChain(certificates, authorities, host === '' ? 'client' : 'server');
      return (host && leaf && checkServerName(host, leaf.certificate.toLegacyObject())?.message) ?? '';
    } catch (error) {
      return String(error);
    }
  });
}

function verdicts(chains: readonly GeneratedChain[]) {
  const cases = chains.flatMap((chain) => chain.hosts.map((host) => ({ ...chain, host })));
  const input = JSON.stringify(
    cases.map(({ presented, trusted, host }) => ({ presented: base64(presented), trusted: base64(trusted), host })),
  );
  const program = join(import.meta.dirname, '../testdata/verify.go');
  const go: string[] = JSON.parse(
    execFileSync('go', ['run', program], { input, encoding: 'utf8', maxBuffer: 1 << 26 }),
  );
  const ours = chains.flatMap(ourRefusals);
  return cases.map(({ title, host }, index) => ({ title, host, go: go[index], ours: ours[index] }));
}

describe.runIf(hasGo)('nothing is accepted that Go refuses', { timeout: 300_000 }, () => {
  it.each([
    ['names, hosts and name constraints', namedChains],
    ['certificates with one element changed', alteredChains],
  ])('%s', (_, generate) => {
    const all = verdicts([...generate()]);
    expect(all.filter(({ go, ours }) => go !== '' && ours === '').slice(0, 10)).toEqual([]);
    // We are stricter about a few malformed certificates, but refusing everything must not pass.
    const accepted = all.filter(({ go }) => go === '');
    expect(accepted.length).toBeGreaterThan(100);
    expect(accepted.filter(({ ours }) => ours === '').length / accepted.length).toBeGreaterThan(0.75);
  });
});

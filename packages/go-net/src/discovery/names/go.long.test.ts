import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { behaviours, type Case } from '../testdata/behaviours.ts';

const namespaces = [...(process.getuid?.() === 0 ? [] : ['--user', '--map-root-user']), '--mount', '--net'];
const canRun =
  spawnSync('go', ['version']).status === 0 &&
  spawnSync('unshare', [...namespaces, 'ip', 'link', 'set', 'lo', 'up']).status === 0;

const rounds = process.env.QUORATE_CASES === 'many' ? 10 : 1;
const testdata = join(import.meta.dirname, '../testdata');

const three = fc.array(fc.constantFrom(...behaviours), { minLength: 3, maxLength: 3 });
const generated: fc.Arbitrary<Case> = fc
  .record({ type: fc.constantFrom('A', 'AAAA', 'SRV', 'PTR'), plain: three, completed: three })
  // Go waits for one silent server after the other.
  .filter(({ plain, completed }) => [...plain, ...completed].filter((each) => each === 'is silent').length < 2);

/** Go reports how the name as it is has fared. For us it is not missing while a completion of it may exist. */
const isAlike = (go?: string, ours?: string, type?: string) =>
  go === ours || (go === 'missing' && ours === 'failed' && type !== 'PTR');

it.runIf(canRun)('lookups find what those of Go find, whatever three servers do', { timeout: 300_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-lookups-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  execFileSync('go', ['build', '-o', join(folder, 'look-up'), join(testdata, 'look-up.go')]);
  const servers = [1, 2, 3].map((number) => `nameserver 127.0.0.${number}\n`).join('');
  writeFileSync(join(folder, 'resolv.conf'), `${servers}search corp\noptions timeout:4\n`);
  writeFileSync(join(folder, 'nsswitch.conf'), 'hosts: files dns\n');
  const script = `ip link set lo up
    for file in resolv.conf nsswitch.conf; do mount --bind $file /etc/$file; done
    exec "$0" --conditions=@quorate/source "$1" ./look-up`;
  const command = [...namespaces, 'sh', '-ec', script, process.execPath, join(testdata, 'compare-lookups.ts')];
  // More at a time could overflow the buffer of a server's socket.
  for (const cases of await fc.sample(fc.array(generated, { minLength: 80, maxLength: 80 }), { numRuns: rounds })) {
    const output = execFileSync('unshare', command, { cwd: folder, input: JSON.stringify(cases), encoding: 'utf8' });
    const { go, ours }: Record<'go' | 'ours', string[]> = JSON.parse(output);
    const all = cases.map((each, index) => ({ ...each, go: go[index], ours: ours[index] }));
    expect(all.filter(({ go, ours, type }) => !isAlike(go, ours, type))).toEqual([]);
    expect(new Set(ours).size).toBeGreaterThan(5);
  }
});

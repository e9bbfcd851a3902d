import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { findRealEtcd } from '@quorate/real-etcd';
import { readConfig } from '@quorate/server/parts';
import { describe, expect, it } from 'vitest';

/** Flags that etcd accepts without listing them in its help. */
const hidden = ['experimental-snapshot-catchup-entries'];

/** A value that is not the default, for the command line and for a file. The first that etcd accepts is used. */
const samples = [
  { text: '7s', yaml: '7000000000' },
  { text: '7', yaml: '7' },
  { text: 'true', yaml: 'true' },
];

/** Settings that the flags under test need in order to show. */
const base = { 'enable-distributed-tracing': 'true', 'feature-gates': 'LeaseCheckpoint=true' };

const variableOf = (name: string) => `ETCD_${name.toUpperCase().replaceAll('-', '_')}`;

function read(words: readonly string[], environment: Record<string, string> = {}, file = '') {
  return readConfig({ words, environment, readFile: () => file, versionText: () => '' });
}

async function served(...input: Parameters<typeof read>) {
  const plan = await read(...input);
  if (plan.action !== 'serve') throw new Error(`${JSON.stringify(input)}: ${JSON.stringify(plan)}`);
  return plan;
}

for (const release of ['3.5', '3.6'] as const) {
  const etcd = findRealEtcd('etcd', release);
  const path = 'path' in etcd ? etcd.path : '';

  describe.runIf(path)(`the settings of etcd ${release}`, () => {
    const accepts = (word: string) => spawnSync(path, [word, '--version'], { env: {} }).status === 0;

    function flagNames(): string[] {
      const { stdout, stderr } = spawnSync(path, ['--help'], { encoding: 'utf8', env: {} });
      const listed = [...`${stdout}${stderr}`.matchAll(/^\s+--([a-z][\w-]+)/gm)].map(([, name = '']) => name);
      return [...new Set([...listed, ...hidden])];
    }

    /** Go keeps the keys of the configuration file in the program, as tags of structure fields. */
    function keyNames(): string[] {
      const tags = readFileSync(path, 'latin1').matchAll(/json:"([a-z][a-z\d-]+)[",]/g);
      const flags = new Set(flagNames());
      const names = new Set([...tags].map(([, name = '']) => name));
      // This tag belongs to an internal structure, which the file is not read into.
      names.delete('experimental-local-address');
      return [...names].filter((name) => flags.has(name) || name.startsWith('experimental-'));
    }

    it('are all known', async () => {
      const unknown: string[] = [];
      for (const name of flagNames()) {
        const plan = await read([`--${name}=1`]);
        const isUnknown = plan.action === 'print' && plan.stderr.includes('not defined');
        if (isUnknown && accepts(`--${name}=1`)) unknown.push(`--${name}`);
      }
      for (const name of keyNames()) {
        const { notices } = await served(['--config-file=c'], {}, `${name}:`);
        const warning = notices.find(({ message }) => message.startsWith('unrecognized key'));
        // Advice names the section that etcd has the key in, too.
        if (warning && !warning.fields?.['what-to-do']) unknown.push(name);
      }
      expect(flagNames().length).toBeGreaterThan(90);
      expect(keyNames().length).toBeGreaterThan(70);
      // The one key that only v2 discovery reads.
      expect(unknown.filter((name) => name !== 'discovery-fallback')).toEqual([]);
    });

    it('have the same effect under their old names as under the new ones that the warning gives', async () => {
      const keys = keyNames();
      const names = [...new Set([...flagNames(), ...keys])].filter((name) => name.startsWith('experimental-'));
      expect(names.length).toBeGreaterThan(20);
      for (const name of names.filter((each) => each !== 'experimental-enable-v2v3')) {
        const spelling = name.replace('catch-up', 'catchup');
        const sample = samples.find(({ text }) => accepts(`--${spelling}=${text}`));
        // The help of etcd lists flags that it does not have.
        if (sample === undefined && !keys.includes(name)) continue;
        const isText = accepts(`--${spelling}=any`);
        const { text, yaml } = isText ? { text: 'any', yaml: 'any' } : (sample ?? expect.fail(name));
        const others = Object.entries(base).filter(([flag]) => {
          return flag === 'feature-gates' ? name.endsWith('-persist') : !name.endsWith(flag);
        });
        const words = others.map(([flag, value]) => `--${flag}=${value}`);
        const lines = others.map(([flag, value]) => `${flag}: ${value}\n`).join('');
        const asFlag = await served([...words, `--${name}=${text}`]);
        const advice = asFlag.notices.flatMap(
          ({ fields }) => /^use (\S+) instead$/.exec(`${fields?.['what-to-do']}`)?.[1] ?? [],
        );
        expect(advice, name).toHaveLength(1);
        const successor = `${advice[0]}`.includes('=') ? `${advice[0]}` : `${advice[0]}=${text}`;
        const { config } = await served([...words, successor]);
        expect(asFlag.config, name).toEqual(config);
        expect((await served(words, { [variableOf(name)]: text })).config, name).toEqual(config);
        expect((await served(['--config-file=c'], {}, `${lines}${name}: ${yaml}`)).config, name).toEqual(config);
      }
    });
  });
}

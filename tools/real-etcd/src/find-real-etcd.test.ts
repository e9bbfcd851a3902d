import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'quorate-real-etcd-'));

/** Creates programs that print a version. */
function install(place: string, version: string, names: readonly string[]): void {
  mkdirSync(join(folder, place), { recursive: true });
  for (const name of names) {
    writeFileSync(join(folder, place, name), `#!/bin/sh\necho 'etcd Version: ${version}'\n`);
    chmodSync(join(folder, place, name), 0o755);
  }
}

beforeEach(() => {
  vi.resetModules();
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  vi.stubEnv('PATH', ['other', 'wanted'].map((place) => join(folder, place)).join(':'));
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

it('a program in PATH is taken if its version is the wanted one', async () => {
  install('other', '3.7.1', ['etcd', 'etcdctl', 'etcdutl']);
  install('wanted', '3.7.4', ['etcd', 'etcdctl']);
  const { findRealEtcd } = await import('./find-real-etcd.ts');
  expect(findRealEtcd('etcdctl', '3.7')).toEqual({ path: join(folder, 'wanted/etcdctl') });
  expect(findRealEtcd('etcdutl', '3.7')).toEqual({ missing: 'etcd 3.7 has no etcdutl' });
});

it('3.5.16 does not pass for 3.5.1', async () => {
  install('other', '3.5.16', ['etcd', 'etcdctl']);
  install('wanted', '3.5.1', ['etcd', 'etcdctl']);
  const { findRealEtcd } = await import('./find-real-etcd.ts');
  expect(findRealEtcd('etcd', '3.5.1')).toEqual({ path: join(folder, 'wanted/etcd') });
});

it('a fetched program comes before those in PATH', async () => {
  install('wanted', '3.7.4', ['etcd', 'etcdctl']);
  install('cache/quorate/etcd-3.7.4', '3.7.4', ['etcd']);
  const { findRealEtcd } = await import('./find-real-etcd.ts');
  expect(findRealEtcd('etcd', '3.7')).toEqual({ path: join(folder, 'cache/quorate/etcd-3.7.4/etcd') });
});

it('a release that cannot be fetched has a reason, which is printed and remembered', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const { findRealEtcd, realEtcdProgram } = await import('./find-real-etcd.ts');
  const reason = 'Debian has no package of etcd 3.7.4; there is no Go to compile etcd 3.7.4 with';
  expect(findRealEtcd('etcd', '3.7')).toEqual({ missing: reason });
  expect(() => realEtcdProgram('etcdctl', '3.7')).toThrow(`etcdctl of etcd 3.7 is needed and missing: ${reason}`);
  expect(warn.mock.calls).toEqual([[`No test runs that needs etcd 3.7, which is missing: ${reason}`]]);

  install('wanted', '3.6.17', ['etcd', 'etcdctl', 'go']);
  vi.resetModules();
  const again = await import('./find-real-etcd.ts');
  expect(again.findRealEtcd('etcd', '3.7')).toEqual({ missing: reason });
  expect(again.findRealEtcd('etcd', '3.6')).toEqual({ path: join(folder, 'wanted/etcd') });
});

import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { inRepository } from './programs/repository.ts';

it('each commit gets image tags of its own, later ones sort higher, and uncommitted changes get none', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-build-tag-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const source = 'packages/protocol/src/etcd-version.ts';
  for (const path of ['deploy/container', 'deploy/helm', source]) {
    cpSync(inRepository(path), join(cwd, path), { recursive: true });
  }
  const run = (program: string, words: string[], env = {}) =>
    execFileSync(program, words, { cwd, env: { ...process.env, ...env }, encoding: 'utf8', stdio: 'pipe' }).trim();
  const tag = (image: string) => run('deploy/container/build-tag.sh', [image]);
  const release = (image: string) => run('deploy/container/image-name.sh', [image]).split(/[:\n]/)[1];
  run('git', ['init']);
  run('git', ['add', '.']);

  // The second commit is the later one, although its local time is earlier.
  const times = { '2026-03-01T12:00:00+02:00': '20260301100000', '2026-03-01T11:00:00+00:00': '20260301110000' };
  for (const [date, time] of Object.entries(times)) {
    const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
    run('git', [...author, 'commit', '--allow-empty', '--no-gpg-sign', '--message=change'], {
      GIT_COMMITTER_DATE: date,
    });
    const commit = run('git', ['rev-parse', '--short=8', 'HEAD']);
    expect(tag('quorate')).toBe(`${release('quorate')}-${time}.g${commit}`);
    expect(tag('etcd')).toBe(`${release('etcd')}.${time}.g${commit}`);
  }

  appendFileSync(join(cwd, source), '\n');
  expect(() => tag('quorate')).toThrow('commit your changes first');
});

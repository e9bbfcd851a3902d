// The acceptance test of the single file and the images. `release.long.test.ts` runs it on the npm packages, and
// `git-install.long.test.ts` on the installations from git and from the archive.

import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { etcdApiVersion, etcdVersion } from '@quorate/protocol/conventions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { singleFile } from './acceptance/artifact.ts';
import { describeAcceptance } from './acceptance/describe-acceptance.ts';
import { Container, type Image, imageArtifact, imageAt, makeImage } from './deploy/container.ts';
import { missingForDnsZone } from './network/dns-zone.ts';
import { builtExecutables } from './programs/executables.ts';

const run = promisify(execFile);
const isRoot = process.getuid?.() === 0;

/**
 * What to test in place of a new build: a folder with an unpacked single file, and one with the files of each image in
 * `quorate` and `etcd`. The release workflow sets both.
 */
const { QUORATE_EXECUTABLE: givenExecutable, QUORATE_IMAGES: givenImages } = process.env;

describe.runIf(process.platform === 'linux')('acceptance on Linux', () => {
  let folder: string;
  let programs: string;

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-artifacts-'));
    programs = givenExecutable ?? builtExecutables();
    if (givenExecutable) return;
    expect(readdirSync(programs), 'the build leaves other files alone').toContain('other');
  }, 600_000);

  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  if (givenImages) {
    it('nothing is left out for a release', () => {
      expect({ isRoot, missing: missingForDnsZone() }).toEqual({ isRoot: true, missing: undefined });
    });
  }

  describeAcceptance('the single file', () => singleFile(programs));

  it('the single file has the names of etcd’s programs, and gives their versions', async () => {
    const output = async (name: string, word: string) => (await run(join(programs, name), [word], { env: {} })).stdout;
    expect(await output('etcd', '--version')).toContain(`etcd Version: ${etcdVersion}\n`);
    for (const name of ['etcdctl', 'etcdutl']) {
      expect(await output(name, 'version')).toBe(`${name} version: ${etcdVersion}\nAPI version: ${etcdApiVersion}\n`);
    }
  });

  describe.runIf(isRoot)('as root', () => {
    const images = {} as Record<'quorate' | 'etcd', Image>;

    beforeAll(() => {
      for (const target of ['quorate', 'etcd'] as const) {
        images[target] = givenImages
          ? imageAt(target, join(givenImages, target))
          : makeImage(target, join(programs, 'quorate'), join(folder, target));
      }
    }, 600_000);

    /** A copy of the image that a test may change. */
    function copyOfImage(): Image {
      const root = mkdtempSync(join(folder, 'copy-'));
      execFileSync('cp', ['--archive', '--no-target-directory', images.quorate.root, root]);
      return { ...images.quorate, root };
    }

    describeAcceptance('the image', () => imageArtifact(images.quorate));
    // The images have the same files, and `drop-in-image.long.test.ts` tests how this one starts.
    if (givenImages) describeAcceptance('the image that stands in for etcd’s', () => imageArtifact(images.etcd));

    it.each(['quorate', 'etcd'] as const)('the image %s has the licences of what it contains', (target) => {
      const text = (name: string) => readFileSync(join(images[target].root, name), 'utf8');
      expect(text('licenses/LICENSE')).toContain('Apache License');
      expect(text('licenses/NOTICES')).toMatch(/Node\.js is licensed for use.*OpenSSL.*@node-rs\/bcrypt/s);
      expect(text('licenses/libc6.copyright')).toContain('/usr/share/common-licenses/LGPL-2.1');
      expect(text('usr/share/common-licenses/LGPL-2.1')).toContain('LESSER GENERAL PUBLIC LICENSE');
    });

    it('the image runs as process 1 of a user without rights', async () => {
      const image = copyOfImage();
      await using killed = new Container(image);
      await killed.serving();
      await killed.stop('SIGKILL');
      // Both are process 1, so a lock with the process id would prove nothing.
      const log = join(image.root, image.workingDirectory, 'default.etcd/member/wal');
      expect(readdirSync(log)).not.toContain('lock.tmp.lock');
      await using container = new Container(image);
      await container.serving();
      expect(await container.exec(...image.health)).toContain('is healthy');
      expect(await container.stop('SIGTERM')).toBe(0);
      expect(container.log.tail()).toContain('received signal; shutting down');
    });

    it('a member that cannot load bcrypt says so at the start, and outlives a login', async () => {
      const image = copyOfImage();
      const ctl = ['quoratectl', '--dial-timeout=60s', '--command-timeout=60s'];
      await using intact = new Container(image);
      await intact.serving();
      await intact.exec(...ctl, 'user', 'add', 'root:secret');
      await intact.exec(...ctl, 'auth', 'enable');
      await intact.stop('SIGTERM');
      execFileSync('find', [image.root, '-name', 'librt.so.1', '-delete']);
      await using container = new Container(image);
      await container.serving();
      expect(container.log.raw).toContainEqual(expect.stringMatching(/"error".*failed to load bcrypt.*librt\.so\.1/));
      await expect(container.exec(...ctl, '--user=root:secret', 'get', 'k')).rejects.toThrow('librt.so.1');
      expect(await container.stop('SIGTERM')).toBe(0);
    });
  });
});

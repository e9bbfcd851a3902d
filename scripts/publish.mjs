// The steps of `release.yml` that ask or change what is published. Each can be repeated after a failure.
// Usage: publish.mjs pending | packages FOLDER | images FOLDER | announce FOLDER
// The tag comes first, and ties the version to one commit. The release on GitHub comes last. Until it exists, every run
// of the workflow for that commit publishes the images and the site.

import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { publishedPackages, root } from './workspace.mjs';

const [, , step, folder] = process.argv;
const packages = publishedPackages().map(({ manifest }) => manifest);
const { version } = packages.find(({ name }) => name === '@quorate/server');
const tag = `v${version}`;

const run = (program, ...args) => execFileSync(program, args, { stdio: 'inherit' });
const output = (program, ...args) => execFileSync(program, args, { cwd: root, encoding: 'utf8' }).trim();

/** What a query prints, or an empty text if it says that there is no such thing. Other failures prove nothing. */
function lookUp(notFound, program, ...args) {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  if (notFound.test(stderr)) return '';
  throw new Error(`${program} ${args.join(' ')} failed: ${error ?? stderr}`);
}

const unpublished = () =>
  packages.filter((it) => !lookUp(/E404/, 'npm', 'view', `${it.name}@${it.version}`, 'version'));

/** `gh` creates a release as a draft, which stays if an upload is interrupted. */
function releaseState() {
  const isDraft = lookUp(/release not found/, 'gh', 'release', 'view', tag, '--json=isDraft', '--jq=.isDraft');
  return { '': 'missing', true: 'draft', false: 'published' }[isDraft];
}

/** Whether the tag exists. Ends the run if it names another commit, which has then begun to publish this version. */
function checkTag() {
  // The second line, if any, has the commit of an annotated tag.
  const lines = output('git', 'ls-remote', 'origin', `refs/tags/${tag}`, `refs/tags/${tag}^{}`).split('\n');
  const [tagged] = lines.at(-1).split('\t');
  if (tagged === '' || tagged === output('git', 'rev-parse', 'HEAD')) return tagged !== '';
  console.error(
    `${tag} is partly published, from commit ${tagged}. Run the workflow of that commit again, or add a changeset for the server to release a new version.`,
  );
  process.exit(1);
}

const steps = {
  /** Prints the outputs of a job. */
  pending() {
    const isProductPending = releaseState() !== 'published';
    if (isProductPending) checkTag();
    console.log(`product=${isProductPending}\nanything=${isProductPending || unpublished().length > 0}`);
  },

  packages() {
    if (releaseState() !== 'published' && !checkTag()) output('git', 'push', 'origin', `HEAD:refs/tags/${tag}`);
    for (const it of unpublished()) {
      const archive = resolve(folder, `${it.name.slice(1).replace('/', '-')}-${it.version}.tgz`);
      run('npm', 'publish', archive, '--provenance', '--access', 'public');
    }
  },

  /** The folder has what `docker save` has written on a machine of each kind. */
  images() {
    if (releaseState() === 'published') return;
    checkTag();
    const architectures = ['amd64', 'arm64'];
    for (const arch of architectures) run('docker', 'load', '--input', join(folder, `images-${arch}.tar`));
    for (const target of ['quorate', 'etcd']) {
      const names = output('deploy/container/image-name.sh', target).split('\n');
      const parts = architectures.map((arch) => `${names[0]}-${arch}`);
      for (const part of parts) run('docker', 'push', part);
      run('docker', 'buildx', 'imagetools', 'create', ...names.map((name) => `--tag=${name}`), ...parts);
    }
  },

  announce() {
    const state = releaseState();
    if (state === 'published') return;
    checkTag();
    if (state === 'draft') run('gh', 'release', 'delete', tag, '--yes');
    const assets = readdirSync(folder).filter((name) => name === 'SHA256SUMS' || name.endsWith('.tar.gz'));
    const about = [`--title=Quorate ${version}`, `--notes-file=${join(folder, 'notes.md')}`];
    run('gh', 'release', 'create', tag, '--verify-tag', ...about, ...assets.map((name) => join(folder, name)));
  },
};

if (!Object.hasOwn(steps, step) || (step !== 'pending' && folder === undefined)) {
  console.error('Usage: publish.mjs pending | packages FOLDER | images FOLDER | announce FOLDER');
  process.exit(2);
}
steps[step]();

import { etcdVersion } from '@quorate/protocol/conventions';

/** The version in package.json, which is not available to a bundle. `npm run release:version` writes both. */
const packageVersion = '0.5.0';

/** Quorate's own version. */
export function quorateVersion(): string {
  return packageVersion;
}

/** `scripts/commit.mjs` finds this text in the built files, and replaces what follows the equals sign. */
const commitMark = 'quorate-commit=none';

/** The abbreviated commit that this was built from, with `-dirty` if files were changed; `none` if it is unknown. */
export function quorateCommit(): string {
  return commitMark.replace(/.*=/, '');
}

const goArchitectures: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386' };

/** Operating system and processor, as named by etcd in `--version` and its log. */
export function platformNames(): { readonly os: string; readonly architecture: string } {
  return { os: process.platform, architecture: goArchitectures[process.arch] ?? process.arch };
}

/** The output of `--version`: etcd's four lines, which test harnesses parse, and our own. */
export function versionText(): string {
  const { os, architecture } = platformNames();
  return [
    `etcd Version: ${etcdVersion}`,
    `Git SHA: ${quorateCommit()}`,
    `Go Version: node-${process.version}`,
    `Go OS/Arch: ${os}/${architecture}`,
    `Quorate Version: ${quorateVersion()}`,
    '',
  ].join('\n');
}

// Runs one document inside the namespaces created by machine.ts. On failure, prints the problem to standard error and
// exits with status 1.

import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { servePackages } from './registry.ts';
import { runDocument } from './run-document.ts';

const { REPOSITORY = '', ETCD_PROGRAMS = '', ETCD = join(ETCD_PROGRAMS, 'etcd'), PACKAGES, PATH = '' } = process.env;
const home = '/mnt/home';
for (const name of ['quorate', 'quoratectl']) symlinkSync(join(REPOSITORY, 'bin', name), `/mnt/bin/${name}`);
symlinkSync(ETCD, '/mnt/bin/etcd');
for (const name of ['etcdctl', 'etcdutl']) symlinkSync(join(ETCD_PROGRAMS, name), `/mnt/bin/${name}`);
symlinkSync(process.execPath, '/mnt/bin/node');
if (PACKAGES !== undefined) {
  // The packages' dependencies are already in npm's cache from the first installation.
  const settings = [
    `@quorate:registry=${await servePackages(PACKAGES)}`,
    `prefix=${home}/global`,
    'prefer-offline=true',
  ];
  writeFileSync(join(home, '.npmrc'), [...settings, 'fetch-retries=0', 'update-notifier=false', ''].join('\n'));
}

try {
  await runDocument(join(REPOSITORY, process.argv[2] ?? ''), {
    folder: '/mnt/empty',
    clone: REPOSITORY,
    environment: {
      PATH: `${home}/global/bin:/mnt/bin:${REPOSITORY}/tools/documents/bin:${PATH}`,
      HOME: home,
      LANG: 'C.UTF-8',
      npm_config_cache: process.env.npm_config_cache,
      NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
      NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
    },
  });
  process.exit(0);
} catch (error) {
  console.error((error as Error).message);
  process.exit(1);
}

// Builds Quorate as a single file that does not need Node.js: `npm run executables`, or
// `npm run executables -- --arch arm64` for the other architecture. The file runs the server, also as etcd. When it
// is called quoratectl, etcdctl or etcdutl, it runs the command line tool. These names are links beside it, and NOTICES
// has the licences of what it contains. The build runs on the pinned Node, which is also the one that goes into the file.

import { execFileSync, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { arch } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { rolldown } from 'rolldown';
import { lightHttp } from './light-http.mjs';
import { root } from './workspace.mjs';

const parts = join(root, 'scripts/executable');
const architectures = ['x64', 'arm64'];
const links = ['quoratectl', 'etcd', 'etcdctl', 'etcdutl'];
/** Hashes passwords. It is native code, which a bundler cannot include. */
const nativePackage = '@node-rs/bcrypt';
const nativeEntry = createRequire(join(root, 'apps/server/package.json')).resolve(nativePackage);

const { values } = parseArgs({
  options: { arch: { type: 'string', default: arch() }, output: { type: 'string' } },
});
if (process.platform !== 'linux' || !architectures.includes(values.arch)) {
  console.error(
    `executables are built on Linux, for ${architectures.join(' or ')}; this is ${process.platform}, ${values.arch}`,
  );
  process.exit(1);
}

/** OpenTelemetry's exporter loads its gRPC library with `require`, which fails inside a bundle. */
const grpcOfExporter = {
  name: 'grpc-of-exporter',
  transform: {
    filter: { id: /otlp-grpc-exporter-base/ },
    handler(code) {
      if (!code.includes('__require')) return null;
      const imported = code.replaceAll('(/* @__PURE__ */ __require())("@grpc/grpc-js")', 'grpcLibrary');
      if (imported.includes('"@grpc/grpc-js"')) throw new Error('the exporter loads its gRPC library in a new way');
      return `import * as grpcLibrary from '@grpc/grpc-js';\n${imported}`;
    },
  },
};

/** Bundles both programs into a folder, with their common modules shared. Returns the paths of their sources. */
async function bundlePrograms(code) {
  const bundle = await rolldown({
    input: { server: join(root, 'apps/server/dist/main.js'), ctl: join(root, 'apps/ctl/dist/main.js') },
    platform: 'node',
    plugins: [grpcOfExporter, lightHttp],
    resolve: {
      alias: {
        'jsonc-parser': 'jsonc-parser/lib/esm/main.js',
        [nativePackage]: join(parts, 'bcrypt.mjs'),
        [join(root, 'packages/console/dist/server/page-folder.js')]: join(parts, 'page-folder.mjs'),
      },
    },
    logLevel: 'warn',
  });
  const { output } = await bundle.write({
    dir: code,
    format: 'esm',
    minify: true,
    entryFileNames: '[name].mjs',
    chunkFileNames: '[name]-[hash].mjs',
  });
  await bundle.close();
  return output.flatMap(({ moduleIds = [] }) => moduleIds);
}

/** The Node.js binary and the native module: this machine's own, or those for the other architecture from npm. */
function machineCode(folder) {
  const binding = dirname(nativeEntry);
  const nativeFile = `bcrypt.linux-${values.arch}-gnu.node`;
  if (values.arch === arch()) {
    return { node: process.execPath, native: join(`${binding}-linux-${values.arch}-gnu`, nativeFile) };
  }
  const { version } = JSON.parse(readFileSync(join(binding, 'package.json'), 'utf8'));
  const nativeName = `${nativePackage}-linux-${values.arch}-gnu`;
  const wanted = [`node-linux-${values.arch}@${process.versions.node}`, `${nativeName}@${version}`];
  const options = ['--force', '--no-save', '--no-audit', '--no-fund', '--loglevel=error', '--os=linux', '--libc=glibc'];
  const args = ['install', '--prefix', folder, ...options, `--cpu=${values.arch}`, ...wanted];
  execFileSync('npm', args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const modules = join(folder, 'node_modules');
  return {
    node: join(modules, `node-linux-${values.arch}/bin/node`),
    native: join(modules, nativeName, nativeFile),
  };
}

/** The licence of Node.js, with those of its parts. Only the package of one architecture has it, and pnpm drops that. */
function nodeLicence(folder) {
  const kept = join(root, `node_modules/.quorate/node-${process.versions.node}-LICENSE`);
  if (!existsSync(kept)) {
    const words = ['pack', '--prefer-offline', '--loglevel=error', `node-linux-${arch()}@${process.versions.node}`];
    const archive = execFileSync('npm', words, { cwd: folder, encoding: 'utf8' }).trim();
    execFileSync('tar', ['--extract', '--file', archive, 'package/LICENSE'], { cwd: folder });
    renameSync(join(folder, 'package/LICENSE'), kept);
  }
  return readFileSync(kept, 'utf8');
}

/** The licences of Node.js, and of the packages to which the sources belong. */
function notices(folder, sources) {
  const packages = new Set(sources.flatMap((path) => /^\/.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
  const texts = [...packages].sort().map((path) => {
    const { name, version, license } = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));
    const files = readdirSync(path).filter((file) => /^(licen[cs]e|notice)(\.|$)/i.test(file));
    return [`${name} ${version} (${license})`, ...files.map((file) => readFileSync(join(path, file), 'utf8'))];
  });
  const all = [[`Node.js ${process.versions.node}`, nodeLicence(folder)], ...texts];
  return all.map((text) => `${'='.repeat(80)}\n${text.join('\n\n')}\n`).join('\n');
}

/** Every file below a folder, under its name in the executable. */
function assetsOf(folder, prefix = '') {
  const files = readdirSync(folder, { recursive: true }).filter((file) => statSync(join(folder, file)).isFile());
  return Object.fromEntries(files.map((file) => [prefix + file, join(folder, file)]));
}

const folder = mkdtempSync(join(root, 'node_modules/.quorate-executable-'));
try {
  const code = join(folder, 'code');
  const sources = await bundlePrograms(code);
  const { node, native } = machineCode(folder);
  const program = join(folder, 'node');
  copyFileSync(node, program);
  // Debug symbols make up a fifth of the file. This machine's `strip` may not support the other architecture.
  const strips = ['strip', 'llvm-strip', `${values.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu-strip`];
  if (!strips.some((strip) => spawnSync(strip, [program], { stdio: 'ignore' }).status === 0)) {
    console.error(`not stripped: none of ${strips.join(', ')} can do it for ${values.arch}`);
  }

  const output = values.output ?? join(root, `build/quorate-linux-${values.arch}`);
  for (const name of ['quorate', ...links]) rmSync(join(output, name), { force: true });
  mkdirSync(output, { recursive: true });
  const config = {
    main: join(parts, 'main.mjs'),
    mainFormat: 'module',
    executable: program,
    output: join(output, 'quorate'),
    disableExperimentalSEAWarning: true,
    // The same flags that bin/quorate starts the server with.
    execArgv: ['--disable-sigusr1', '--max-semi-space-size=8', '--concurrent-marking-max-worker-num=1'],
    assets: {
      ...assetsOf(code),
      ...assetsOf(join(root, 'packages/console/dist/page'), 'page/'),
      'load.cjs': join(parts, 'load.cjs'),
      'bcrypt.node': native,
    },
  };
  writeFileSync(join(folder, 'sea.json'), JSON.stringify(config));
  execFileSync(process.execPath, ['--build-sea', join(folder, 'sea.json')], { stdio: ['ignore', 'ignore', 'inherit'] });
  for (const name of links) symlinkSync('quorate', join(output, name));
  writeFileSync(join(output, 'NOTICES'), notices(folder, [...sources, nativeEntry]));
  const megabytes = Math.round(statSync(join(output, 'quorate')).size / 1e6);
  console.log(`${relative(process.cwd(), output)}/quorate (${megabytes} MB), and as links to it ${links.join(', ')}`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

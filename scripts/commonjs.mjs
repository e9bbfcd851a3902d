// Bundles a package's entry points, as built by `tsc`, into CommonJS for Jest, which by default cannot `require()`
// an ES module. Node.js and bundlers use the ES modules, through the conditions `module-sync` and `module`.
// Run this in the package's folder.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { rolldown } from 'rolldown';

const folder = 'dist/commonjs';
const { exports } = JSON.parse(readFileSync('package.json', 'utf8'));
const entries = Object.values(exports).map((conditions) => conditions.default);

/**
 * Our own packages have no CommonJS build, so they are bundled. Third-party packages stay external, and so do those of
 * our own packages that are optional.
 */
const optional = ['@quorate/server', '@quorate/tracing'];

/** Third-party packages that have no CommonJS build either. */
const onlyModules = ['cborg', '@exodus/bytes'];

function isExternal(id) {
  if (onlyModules.some((name) => `${id}/`.startsWith(`${name}/`))) return false;
  return !id.startsWith('.') && !id.startsWith('/') && (!id.startsWith('@quorate/') || optional.includes(id));
}

rmSync(folder, { recursive: true, force: true });
const bundle = await rolldown({ input: entries, platform: 'node', external: isExternal, logLevel: 'warn' });
const { output } = await bundle.write({
  dir: folder,
  format: 'cjs',
  entryFileNames: '[name].cjs',
  chunkFileNames: '[name]-[hash].cjs',
});
await bundle.close();
for (const { fileName, code = '' } of output) {
  // Jest does not support `import()` unless Node.js is started with a flag.
  const required = code.replaceAll(/\bimport\((["'][^"']+["'])\)/g, 'Promise.resolve().then(() => require($1))');
  if (required !== code) writeFileSync(join(folder, fileName), required);
}
for (const entry of entries) {
  const name = basename(entry, '.js');
  writeFileSync(
    join(folder, `${name}.d.cts`),
    `// @ts-ignore TypeScript's \`node16\` takes it that Node.js cannot require() an ES module.\nexport * from '../${name}.js';\n`,
  );
}

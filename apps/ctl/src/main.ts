#!/usr/bin/env node
import { join } from 'node:path';

// The versions of `engines` in package.json: the first with Zstandard.
const { node } = process.versions;
const [major = 0, minor = 0] = node.split('.').map(Number);
if (major < 22 || (major === 22 && minor < 15) || (major === 23 && minor < 8)) {
  process.stderr.write(`quoratectl needs Node ${major === 23 ? '23.8' : '22.15'} or newer; this is Node ${node}\n`);
  process.exitCode = 1;
} else {
  // Startup is most of a short command's run time, so keep the compiled code. By default, Node.js puts it into the
  // shared temporary directory, where another user could plant code for this one to run.
  const { HOME: home, XDG_CACHE_HOME: cacheHome = home && join(home, '.cache') } = process.env;
  if (cacheHome) process.getBuiltinModule('node:module').enableCompileCache(join(cacheHome, 'quorate', 'compiled'));
  void import('./start.ts').then(({ start }) => start());
}

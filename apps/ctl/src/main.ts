#!/usr/bin/env node
import { join } from 'node:path';

// See `engines` in package.json.
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(`quoratectl needs Node 26 or newer; this is Node ${process.versions.node}\n`);
  process.exitCode = 1;
} else {
  // Startup is most of a short command's run time, so keep the compiled code. By default, Node.js puts it into the
  // shared temporary directory, where another user could plant code for this one to run.
  const { HOME: home, XDG_CACHE_HOME: cacheHome = home && join(home, '.cache') } = process.env;
  if (cacheHome) process.getBuiltinModule('node:module').enableCompileCache(join(cacheHome, 'quorate', 'compiled'));
  void import('./start.ts').then(({ start }) => start());
}

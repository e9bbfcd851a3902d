// `npm test`: lint, types, layers, and the short tests of all packages. Needs nothing but Node.js and npm.
import { runVitest } from './run-vitest.mjs';
import { ensureBuilt, ensureInstalled, run } from './workspace.mjs';

ensureInstalled();
run('npm', ['run', '--silent', 'check']);
ensureBuilt();
const { status, passed, failed } = await runVitest('short', ['--config=vitest.config.ts']);
console.log(`${passed} passed, ${failed} failed`);
process.exit(status);

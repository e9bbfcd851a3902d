import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it("the built program loads neither Node's TLS nor its HTTP before a short command needs them", () => {
  const report = "data:text/javascript,process.on('exit', () => console.error(process.moduleLoadList.join()))";
  const program = join(import.meta.dirname, '../dist/program/main.js');
  // The command is loaded, and then refuses to run without a key.
  const { stderr } = spawnSync(process.execPath, ['--import', report, program, 'get'], { encoding: 'utf8' });
  expect(stderr).toContain('NativeModule net,');
  expect(stderr.match(/NativeModule (tls|crypto|https?|http2)\b/g)).toBeNull();
});

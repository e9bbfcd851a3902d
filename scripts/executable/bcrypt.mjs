// Replaces @node-rs/bcrypt in the single executable. The operating system only loads native code from a file, and here
// the code exists only in memory.

import { writeFileSync } from 'node:fs';
import { getRawAsset } from 'node:sea';

const closeOnExec = 1;
let native;

/** Loads on first use, so that the server can report a failure and go on without passwords. */
function load() {
  if (native) return native;
  const { dlopen } = process.getBuiltinModule('node:ffi');
  using library = dlopen(null, { memfd_create: { arguments: ['buffer', 'u32'], return: 'i32' } });
  const descriptor = library.functions.memfd_create(Buffer.from('bcrypt\0'), closeOnExec);
  writeFileSync(descriptor, new Uint8Array(getRawAsset('bcrypt.node')));
  const module = { exports: {} };
  process.dlopen(module, `/proc/self/fd/${descriptor}`);
  native = module.exports;
  return native;
}

// The native functions take the package's options one by one: cost, salt, version and rejectLongPasswords.
export const hash = (password, { cost }) => load().hash(password, cost, undefined, undefined, false);
export const hashSync = (password, { cost }) => load().hashSync(password, cost, undefined, undefined, false);
export const verify = (...args) => load().verify(...args);

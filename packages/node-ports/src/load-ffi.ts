/**
 * Node's module for calling C, or undefined if this Node lacks it, as 26.0 does. Its warning that the module is
 * experimental is left out, because it would appear in the output of programs that have not asked for it.
 */
export function loadFfi(): typeof import('node:ffi') | undefined {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return process.getBuiltinModule('node:ffi') as typeof import('node:ffi') | undefined;
  } finally {
    process.emitWarning = emitWarning;
  }
}

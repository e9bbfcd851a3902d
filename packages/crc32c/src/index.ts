export type { CompiledCrc } from './compiled.ts';
export { compileCrc32 } from './crc32.ts';
export { crc32c } from './crc32c.ts';

export { type CompiledCrc, compileCrc32 } from './compiled.ts';
export { crc32c } from './crc32c.ts';

import { type CompiledCrc, compileCrc } from './compiled.ts';

/**
 * Compiles the plain CRC-32, the one of zlib. For a page of a database, it takes half the time of `zlib.crc32` on x64.
 * Undefined where the engine cannot.
 */
export function compileCrc32(): CompiledCrc | undefined {
  return compileCrc({ reversed: 0xedb88320, multiple: [300, 155, 117, 89, 0] });
}

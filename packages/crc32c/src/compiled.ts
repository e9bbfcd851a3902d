import { makeTable, type Polynomial, stride } from './table.ts';

/** Folding pays if it removes at least this many bytes. */
const foldBytesMin = 64;
/** Positions in the memory, in bytes: CRC-32C's tables, the folded data, zeros, the data, and CRC-32's tables. */
const foldedStart = 16 * 1024;
const dataStart = foldedStart + 1024;
/** Data processed per call. The copy then still fits into the processor's first-level cache. */
const dataBytesMax = 16 * 1024;
const crc32TableStart = dataStart + dataBytesMax + 1024;
/** Pages of 64 KiB. */
const memoryPages = 1;

/** The instructions used here, from section 5.4 of the WebAssembly specification. */
const loop = [0x03, 0x40];
const end = 0x0b;
const branchIf = 0x0d;
const getLocal = 0x20;
const setLocal = 0x21;
const teeLocal = 0x22;
const load32 = 0x28;
const load8 = 0x2d;
const constant32 = 0x41;
const isBelow32 = 0x49;
const add32 = 0x6a;
const and32 = 0x71;
const xor32 = 0x73;
const shiftLeft32 = 0x74;
const shiftRight32 = 0x76;
const load128 = [0xfd, 0x00, 0];
const store128 = [0xfd, 0x0b, 0];
const zero128 = [0xfd, 0x0c, ...new Uint8Array(16)];
const xor128 = [0xfd, 0x51];

const int32 = 0x7f;

// The functions' parameters.
const crc = 0;
const out = 0;
const at = 1;
const dataEnd = 2;

/** A number as LEB128, for numbers that are not negative. Signed ones need a zero as their top bit. */
function leb(value: number, isSigned = false): number[] {
  const isLast = value < (isSigned ? 0x40 : 0x80);
  return isLast ? [value] : [(value & 0x7f) | 0x80, ...leb(value >>> 7, isSigned)];
}

const constant = (value: number): number[] => [constant32, ...leb(value, true)];

const nextStride = [getLocal, at, ...constant(stride), add32, teeLocal, at, getLocal, dataEnd, isBelow32, branchIf, 0];

/** Looks up a byte of the stride in the table for as many bytes as follow it. The first four are mixed into `crc`. */
function lookUp(byte: number, tableStart: number): number[] {
  const value =
    byte < 4
      ? [getLocal, crc, ...constant(byte * 8), shiftRight32, ...constant(255), and32]
      : [getLocal, at, load8, 0, byte];
  return [...value, ...constant(2), shiftLeft32, load32, 2, ...leb(tableStart + (15 - byte) * 1024)];
}

/**
 * The same steps as in `crc32c`, for the data from `at` up to `dataEnd`. That must be at least one stride, and only
 * whole ones:
 *
 *   do { crc ^= load32(at); crc = sixteen look-ups; at += 16 } while (at < dataEnd)
 */
function updateBody(tableStart: number): number[] {
  // The look-ups that need the last stride's result come last, so that the processor does the others ahead of time.
  const lookUps = Array.from({ length: 15 }, (_, done) => [...lookUp(14 - done, tableStart), xor32]);
  return [
    ...loop,
    ...[getLocal, at, load32, 0, 0, getLocal, crc, xor32, setLocal, crc],
    ...[...lookUp(15, tableStart), ...lookUps.flat(), setLocal, crc],
    ...nextStride,
    ...[end, getLocal, crc, end],
  ];
}

/**
 * Adding a multiple of the polynomial to data does not change its checksum. So a byte can be removed by adding it to a
 * few later ones, at the distances between the multiple's terms. (Those count bits, but the multiple's eighth
 * power has the same ones in bytes.) This folds data of any length into its last bytes, sixteen at a time:
 *
 *   do { sum = data[at] ^ data[at - distance] ^ …; data[at] = 0; memory[out] = sum; … } while (at < dataEnd)
 *
 * Bytes that are removed keep their sum in place, where later ones find it. The last ones are written elsewhere. `at`
 * and `dataEnd` count from `dataStart`.
 */
function foldBody({ multiple }: Polynomial): number[] {
  const load = (exponent: number) => [getLocal, at, ...load128, ...leb(dataStart - (multiple[0] - exponent))];
  const sum = [...zero128, ...multiple.flatMap((exponent) => [...load(exponent), ...xor128])];
  return [
    ...loop,
    ...[getLocal, out, ...sum],
    ...[getLocal, at, ...zero128, ...store128, ...leb(dataStart)],
    ...[...store128, 0, getLocal, out, ...constant(stride), add32, setLocal, out],
    ...nextStride,
    ...[end, getLocal, out, end],
  ];
}

const section = (id: number, content: readonly number[]): number[] => [id, ...leb(content.length), ...content];

/** A module that imports its memory as `e.m`, and exports the functions as `u` (update) and `f` (fold). */
function makeModule(polynomial: Polynomial, tableStart: number): Uint8Array<ArrayBuffer> {
  const code = [updateBody(tableStart), foldBody(polynomial)].flatMap((body) => [...leb(body.length + 1), 0, ...body]);
  return Uint8Array.from([
    ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, [1, 0x60, 3, int32, int32, int32, 1, int32]),
    ...section(2, [1, 1, 0x65, 1, 0x6d, 2, 0, memoryPages]),
    ...section(3, [2, 0, 0]),
    ...section(7, [2, 1, 0x75, 0, 0, 1, 0x66, 0, 1]),
    ...section(10, [2, ...code]),
  ]);
}

interface Memory {
  readonly buffer: ArrayBuffer;
}

interface Compiled {
  readonly f: (out: number, at: number, dataEnd: number) => number;
  readonly u: (crc: number, at: number, dataEnd: number) => number;
}

/** The part of the engine's interface used here. TypeScript declares it only for browsers. */
interface WebAssemblyApi {
  readonly validate: (bytes: Uint8Array) => boolean;
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Memory: new (pages: { initial: number; maximum: number }) => Memory;
  readonly Instance: new (module: object, imports: object) => { readonly exports: unknown };
}

/**
 * One for both checksums, because V8 reserves 8 GiB of addresses for each, which count against `ulimit -v`. Null if the
 * process may not have them.
 */
let sharedMemory: Memory | null | undefined;

function reserveMemory(engine: WebAssemblyApi): Memory | null {
  try {
    return new engine.Memory({ initial: memoryPages, maximum: memoryPages });
  } catch {
    return null;
  }
}

/** Continues a checksum with `bytes[start … end)`. */
export type CompiledCrc = (bytes: Uint8Array, seed: number, start: number, end: number) => number;

/**
 * The checksum in WebAssembly, which has vectors and needs no bounds checks. Undefined where the engine has no
 * WebAssembly, as with `--jitless`, the processor no vectors, or the process no room for its memory.
 */
export function compileCrc(polynomial: Polynomial, table: Int32Array, tableStart = 0): CompiledCrc | undefined {
  const { WebAssembly: engine } = globalThis as { readonly WebAssembly?: WebAssemblyApi };
  const module = makeModule(polynomial, tableStart);
  if (!engine?.validate(module)) return undefined;
  if (sharedMemory === undefined) sharedMemory = reserveMemory(engine);
  const memory = sharedMemory;
  if (memory === null) return undefined;
  const { u: update, f: fold } = new engine.Instance(new engine.Module(module), { e: { m: memory } })
    .exports as Compiled;
  const words = new Int32Array(memory.buffer);
  const data = new Uint8Array(memory.buffer, dataStart, dataBytesMax);
  words.set(table, tableStart / 4);
  // What is left of data after folding: whole strides, and at least the degree of the polynomial's multiple.
  const foldedBytes = Math.ceil(polynomial.multiple[0] / stride) * stride;
  const ofStrides = (value: number, length: number): number => {
    if (length < foldedBytes + foldBytesMin) return update(value, dataStart, dataStart + length);
    words[dataStart / 4] = (words[dataStart / 4] as number) ^ value;
    fold(dataStart, 0, length - foldedBytes);
    return update(0, foldedStart, fold(foldedStart, length - foldedBytes, length));
  };
  return (bytes, seed, start, bytesEnd) => {
    const stridesEnd = bytesEnd - ((bytesEnd - start) % stride);
    let value = ~seed;
    for (let from = start; from < stridesEnd; from += dataBytesMax) {
      const length = Math.min(stridesEnd - from, dataBytesMax);
      data.set(
        from === 0 && bytes.length <= length + stride && length < dataBytesMax
          ? bytes
          : bytes.subarray(from, from + length),
      );
      value = ofStrides(value, length);
    }
    for (let index = stridesEnd; index < bytesEnd; index++) {
      value = (table[(value ^ (bytes[index] as number)) & 255] as number) ^ (value >>> 8);
    }
    return ~value >>> 0;
  };
}

/**
 * Compiles the plain CRC-32, the one of zlib. For a page of a database, it takes half the time of `zlib.crc32` on x64.
 * Undefined where the engine cannot.
 */
export function compileCrc32(): CompiledCrc | undefined {
  const polynomial: Polynomial = { reversed: 0xedb88320, multiple: [300, 155, 117, 89, 0] };
  return compileCrc(polynomial, makeTable(polynomial), crc32TableStart);
}

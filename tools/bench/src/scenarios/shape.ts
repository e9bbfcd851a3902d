import { OptionError } from '../options/option-error.ts';

/**
 * There are not enough ports on a loopback address for more connections, and real servers never get this many requests
 * at once.
 */
const concurrentMax = 100_000;

/**
 * The number of concurrent requests: each of `connections` has `streams`, and each stream sends its next request once
 * it has a response.
 */
export interface Shape {
  readonly connections: number;
  readonly streams: number;
}

/** Parses `10x100` (or `10×100`). */
export function parseShape(text: string): Shape {
  const found = /^(\d+)[x×](\d+)$/.exec(text.trim());
  const shape = { connections: Number(found?.[1]), streams: Number(found?.[2]) };
  const concurrent = shape.connections * shape.streams;
  if (!(concurrent >= 1 && concurrent <= concurrentMax)) {
    throw new OptionError(`--shapes: "${text}" is no connections×streams such as 10x100`);
  }
  return shape;
}

/** Formats a shape as `10×100`. */
export function shapeName(shape: Shape): string {
  return `${shape.connections}×${shape.streams}`;
}

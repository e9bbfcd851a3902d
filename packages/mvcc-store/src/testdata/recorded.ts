import { createHash } from 'node:crypto';
import { SeededRandom } from '@quorate/ports/simulated';
import { RandomRequests } from './random-requests.ts';

/** Seed of the recorded requests. After a change to the generator, run `record.ts` again. */
export const recordedSeed = 20_260;
export const recordedCount = 600;

export function recordedRequests(): RandomRequests {
  return new RandomRequests(new SeededRandom(recordedSeed));
}

/** A hash of a response, as eight hexadecimal digits. */
export function digest(response: unknown): string {
  return createHash('sha256').update(canonical(response)).digest('hex').slice(0, 8);
}

function canonical(response: unknown): string {
  return JSON.stringify(response, (_, value: unknown) => {
    if (typeof value === 'bigint') return `${value}n`;
    if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

import { expect, it } from 'vitest';
import { lostLines } from './lost-lines.ts';

const report = (code: string): string => `## API Report File for "x"\n\n\`\`\`ts\n${code}\n\`\`\`\n`;
const recorded = report(`
import type { Clock } from '@quorate/ports';

// @public
export interface Options {
    readonly clock: Clock;
    /** Reworded later. */
    readonly name?: string;
}

// @public (undocumented)
export function start(options: Options): void;
`);

it('finds nothing lost when names, options and comments are added', () => {
  const current = report(`
import { Clock } from '@quorate/ports';

// @public
export interface Options {
    readonly clock: Clock;
    // (undocumented)
    readonly label?: string;
    readonly name?: string;
}

// @public
export function start(options: Options): void;

// @public
export function stop(): void;
`);
  expect(lostLines(recorded, current)).toEqual([]);
});

it('finds a removed option and a changed argument, with the name that each belongs to', () => {
  const current = report(`
export interface Options {
    readonly clock: Clock;
}
export function start(options: Options, port: number): void;
`);
  expect(lostLines(recorded, current)).toEqual([
    { owner: 'Options', text: 'readonly name?: string;' },
    { owner: 'start', text: 'export function start(options: Options): void;' },
  ]);
});

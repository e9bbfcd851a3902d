import { expect, it } from 'vitest';
import { knob, turnKnobs } from './knob.ts';

it('a knob can be lowered but not raised, and goes back to its value in production', () => {
  const limit = { max: 100 };
  const knobs = [knob('testedNumber', 100, 2), knob('testedObject', limit, 50)];
  turnKnobs((name, small) => (name.startsWith('tested') ? 3 * small : undefined));
  const turned = knobs.map(({ max }) => max);
  turnKnobs();
  expect(turned).toEqual([6, 100]);
  expect(knobs.map(({ max }) => max)).toEqual([100, 100]);
  expect(knobs[1]).toBe(limit);
});

import { expect, it } from 'vitest';
import { newTimeline } from '../catalog/names.ts';
import type { Audit } from './audit.ts';
import { nextState, type WriterEvent, type WriterState } from './writer-state.ts';

const timeline = newTimeline('0'.repeat(16), 1, 0, '0'.repeat(8));
const begun: WriterEvent = { is: 'begun', audit: { shipping: { timeline, tail: {} } } as Audit };
const [elected, deposed] = [{ is: 'elected' }, { is: 'deposed' }] as const;
const after = (...events: WriterEvent[]) => events.reduce<WriterState>(nextState, { is: 'following', left: undefined });

it('a writer remembers the timeline that it has left while it follows', () => {
  const state = after(elected, begun, { is: 'restart', reason: 'forked' }, deposed, elected);
  expect(state).toMatchObject({ is: 'starting', left: { timeline, isForked: true } });
  expect(() => nextState(state, begun)).toThrow('never returns');
});

it('overlaps are counted across other restarts', () => {
  const rounds = (['overlap', 'replaced', 'overlap'] as const).map(
    (reason) => [begun, { is: 'restart', reason }] as const,
  );
  expect(after(elected, ...rounds.flat()).left?.overlaps).toBe(2);
});

it.each<[string, WriterEvent[]]>([
  ['ships while it follows', [begun]],
  ['ships twice', [elected, begun, begun]],
  ['is elected twice', [elected, elected]],
  ['restarts before it ships', [elected, { is: 'restart', reason: 'lost' }]],
])('it is a bug if a writer %s', (_, events) => {
  expect(() => after(...events)).toThrow();
});

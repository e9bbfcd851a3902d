import type { MemberStatus, MemberView } from '@quorate/diagnosis';
import { expect, it } from 'vitest';
import { stopOutlookOf } from './stop-outlook.ts';

function outlookOf(scheme: string, ...bases: readonly ('own' | 'outside')[]) {
  const members = bases.map(
    (basis, at): MemberView => ({
      id: `${at + 1}`,
      name: `m${at + 1}`,
      clientUrls: [],
      peerUrls: [`${scheme}://m${at + 1}:2380`],
      isLearner: false,
      error: undefined,
      status: { leaderId: '1', term: 2, build: '0.3.0' } as MemberStatus,
      keepsUp: true,
      start: { problems: [], basis },
    }),
  );
  const view = { timeMs: 0, clusterId: '1', servingId: '1', members, alarms: [], hasCommitted: true };
  const { answers, text } = stopOutlookOf(view);
  return { answers: [...answers.values()].map(({ canStop }) => canStop), text };
}

it('gives no yes for a member whose peer certificate only doctor can check', () => {
  const { answers, text } = outlookOf('https', 'own', 'outside', 'own');
  expect(answers).toEqual([true, undefined, true]);
  expect(text).toMatch(/^Before you stop m2, ask/);
});

it('gives the answers of doctor where that has nothing more to check', () => {
  expect(outlookOf('http', 'own', 'outside', 'own').answers).toEqual([true, true, true]);
  expect(outlookOf('https', 'own', 'own', 'own').text).toBe('Any one member can be stopped now.');
  expect(outlookOf('https', 'outside', 'outside').answers).toEqual([false, false]);
});

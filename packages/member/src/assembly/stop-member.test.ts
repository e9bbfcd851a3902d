import { expect, it } from 'vitest';
import { requestTimeoutMsOf } from '../replica/member-options.ts';
import type { Network } from './machine.ts';
import type { Member } from './member.ts';
import { stopMember, stopMsMaxOf } from './stop-member.ts';

it.each([
  { electionMs: 1000, leaderlessMs: 0, graceMs: 7000, stopMsMax: 15_000 },
  { electionMs: 5000, leaderlessMs: 8000, graceMs: 15_000, stopMsMax: 31_000 },
  { electionMs: 1000, leaderlessMs: 8000, graceMs: 1000, stopMsMax: 15_000 },
])(
  'calls get $graceMs ms at an election timeout of $electionMs ms',
  async ({ electionMs, leaderlessMs, ...expected }) => {
    const done = async () => {};
    const graces: number[] = [];
    const requestTimeoutMs = requestTimeoutMsOf({ electionMs });
    const member = {
      lifecycle: { isAt: () => true, advance() {} },
      declareUnfitToLead() {},
      leadership: { leaderlessMs },
      requestTimeoutMs,
      handOver: done,
      stop: done,
    };
    const network = { drainClients: async (graceMs: number) => graces.push(graceMs), close: done };
    await stopMember(member as unknown as Member, network as unknown as Network, done);
    expect({ graceMs: graces[0], stopMsMax: stopMsMaxOf(electionMs) }).toEqual(expected);
  },
);

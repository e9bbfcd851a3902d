import type { Member } from '@quorate/member';
import { expect, it } from 'vitest';
import type { ClientSide } from './client-side.ts';
import { MemberServer, stopMsMaxOf } from './member-server.ts';
import type { PeerSide } from './peer-side.ts';

it.each([
  { electionMs: 1000, leaderlessMs: 0, graceMs: 7000, stopMsMax: 15_000 },
  { electionMs: 5000, leaderlessMs: 8000, graceMs: 15_000, stopMsMax: 31_000 },
  { electionMs: 1000, leaderlessMs: 8000, graceMs: 1000, stopMsMax: 15_000 },
])(
  'calls get $graceMs ms at an election timeout of $electionMs ms',
  async ({ electionMs, leaderlessMs, ...expected }) => {
    const done = async () => {};
    const graces: number[] = [];
    const member = { declareUnfitToLead() {}, leadership: { leaderlessMs }, handOver: done, stop: done };
    const clients = { health: { setServing() {} }, shutdown: async (graceMs: number) => graces.push(graceMs) };
    const server = new MemberServer(
      member as unknown as Member,
      clients as unknown as ClientSide,
      { close: done } as unknown as PeerSide,
      done(),
      { electionMs, flush: done, release: done },
    );
    await server.stop();
    expect({ graceMs: graces[0], stopMsMax: stopMsMaxOf(electionMs) }).toEqual(expected);
  },
);

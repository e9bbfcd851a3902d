import { MessageType } from '@quorate/protocol';
import {
  announcedLogEnd,
  logEndAnnouncement,
  proposalIdIn,
  setProposalId,
  setStanding,
  standingIn,
} from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { entry, Group, message } from '../testing/group.ts';

/** What the nodes end up with, and what they send, after node 1 has got this message. */
function effectOf(received: ReturnType<typeof message>, leaderId = 1) {
  const group = new Group(3);
  group.elect(leaderId);
  group.seen.length = 0;
  group.member(1).raw.step(received);
  group.settle();
  return { sent: group.seen, nodes: group.members.map((each) => [each.raw.status(), each.logText()]) };
}

it.each([-1002, -1001, -1000, -1, 0, 1, 1000])('a standing of %i arrives, and raft ignores it', (standing) => {
  const plain = message(MessageType.MsgHeartbeatResp, 2, 1, { term: 1 });
  const laden = { ...plain };
  setStanding(laden, standing);
  expect(laden.rejectHint).toBeGreaterThanOrEqual(0);
  expect([standingIn(plain), standingIn(laden)]).toEqual([0, standing]);
  expect(effectOf(laden)).toEqual(effectOf(plain));
});

it("a proposal's id arrives, and raft ignores it", () => {
  const plain = message(MessageType.MsgProp, 2, 1, { entries: [entry(0, 0, 'a')] });
  const laden = { ...plain };
  const id = { sender: 2 ** 47, number: 9 };
  setProposalId(laden, id);
  expect([proposalIdIn(plain), proposalIdIn(laden)]).toEqual([undefined, id]);
  expect(effectOf(laden)).toEqual(effectOf(plain));
});

it.each([1, 2])('the end of a log arrives, and raft ignores it while %i leads', (leaderId) => {
  const end = { logTerm: 7, index: 90 };
  const announcement = logEndAnnouncement(3n, 1n, end);
  expect(announcedLogEnd(announcement)).toEqual(end);
  expect(announcedLogEnd(message(MessageType.MsgVoteResp, 3, 1, { term: 1, reject: true }))).toBeUndefined();
  expect(effectOf(announcement, leaderId).sent).toEqual([]);
  expect(effectOf(announcement, leaderId).nodes).toEqual(
    effectOf(message(MessageType.MsgVoteResp, 3, 1), leaderId).nodes,
  );
});

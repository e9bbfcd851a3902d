import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageType, RaftMessage } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { strangersHeaders } from './bad-input/conversations.ts';
import { MemberProcess } from './process/member-process.ts';

/** How many of the stranger's responses the member must withstand. */
const responsesMin = 3;

it('a member without a leader ignores an unknown sender on the peer port that claims it was removed', async () => {
  // With a leader, it would not even answer the stranger.
  await using member = await MemberProcess.prepare({ name: 'm1' });
  await using absent = await MemberProcess.prepare({ name: 'm2' });
  member.start([member, absent]);
  member.log.ignore(/./);
  const calls: string[] = [];
  const stranger = createServer((request, response) => {
    calls.push(`${request.method} ${request.url}`);
    response.writeHead(410).end('the member has been permanently removed from the cluster\n');
  });
  await new Promise<void>((resolve) => stranger.listen(0, '127.0.0.1', resolve));
  try {
    const { clusterId, memberId } = await identityOf(member);
    const { port } = stranger.address() as AddressInfo;
    const headers = { ...strangersHeaders(clusterId, memberId), 'X-PeerURLs': `http://127.0.0.1:${port}` };
    const message = { type: MessageType.MsgHeartbeat, from: 0xabcdefn, to: memberId, term: 1 };
    const body = RaftMessage.encode(RaftMessage.create(message));
    while (calls.length < responsesMin) {
      const taken = await fetch(`${member.peerUrl}/raft`, { method: 'POST', headers, body });
      expect(taken.status).toBe(204);
      await sleep(50);
    }
    expect(new Set(calls)).toEqual(new Set(['POST /raft']));
    expect(await identityOf(member)).toEqual({ clusterId, memberId });
    expect(member.isRunning).toBe(true);
  } finally {
    stranger.close();
    stranger.closeAllConnections();
  }
}, 240_000);

/** Asks a member at its peer port, as clients are not served before there is a leader. */
async function identityOf(member: MemberProcess): Promise<{ clusterId: bigint; memberId: bigint }> {
  for (;;) {
    const response = await fetch(`${member.peerUrl}/members`).catch(() => undefined);
    const text = (await response?.text()) ?? '';
    const id = response?.ok ? new RegExp(`"id":(\\d+),"peerURLs":\\["${member.peerUrl}"`).exec(text)?.[1] : undefined;
    if (id !== undefined) {
      return { clusterId: BigInt(`0x${response?.headers.get('x-etcd-cluster-id')}`), memberId: BigInt(id) };
    }
    await sleep(100);
  }
}

import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { OneWay } from '../../network/one-way.ts';
import type { MemberProcess } from '../../process/member-process.ts';
import { ownAddress } from './world.ts';

/**
 * Resolves with a URL that leads to `url` with this round trip. As with TCP, a new connection takes one more. Few
 * kernels for virtual machines can delay packets themselves.
 */
async function distantUrl(url: string, roundTripMs: number): Promise<string> {
  const { protocol, hostname: host, port } = new URL(url);
  const rule = { delayMs: [roundTripMs / 2, roundTripMs / 2] } as const;
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    const onward = connect({ host, port: Number(port), allowHalfOpen: true, noDelay: true });
    const there = new OneWay(socket, onward, { ...rule, cut: true }, Math.random);
    new OneWay(onward, socket, rule, Math.random);
    setTimeout(() => Object.assign(there, { rule }), 1.5 * roundTripMs);
  });
  await once(server.listen({ host: ownAddress, port: 0, backlog: 4096 }), 'listening');
  return `${protocol}//${ownAddress}:${(server.address() as { port: number }).port}`;
}

/** Starts a cluster whose members are a round trip apart, with the settings that the manual gives for that. */
export async function startApart(members: readonly MemberProcess[], roundTripMs: number): Promise<void> {
  const urls = await Promise.all(members.map(({ peerUrl }) => distantUrl(peerUrl, roundTripMs)));
  const heartbeatMs = Math.max(100, roundTripMs);
  for (const [at, member] of members.entries()) {
    member.startWith([
      `--initial-cluster=${members.map(({ name }, other) => `${name}=${urls[other]}`)}`,
      `--initial-advertise-peer-urls=${urls[at]}`,
      `--heartbeat-interval=${heartbeatMs}`,
      `--election-timeout=${10 * heartbeatMs}`,
    ]);
  }
}

import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { OneWay } from '../../network/one-way.ts';
import type { MemberProcess } from '../../process/member-process.ts';
import { ownAddress } from './world.ts';

/**
 * Resolves with a URL that leads to `url` with this delay each way. As with TCP, a new connection takes one more round
 * trip. Few kernels for virtual machines can delay packets themselves.
 */
async function distantUrl(url: string, rule: { readonly delayMs: readonly [number, number] }): Promise<string> {
  const { protocol, hostname: host, port } = new URL(url);
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    const onward = connect({ host, port: Number(port), allowHalfOpen: true, noDelay: true });
    const there = new OneWay(socket, onward, { ...rule, cut: true }, Math.random);
    new OneWay(onward, socket, rule, Math.random);
    setTimeout(() => Object.assign(there, { rule }), 3 * rule.delayMs[0]);
  });
  await once(server.listen({ host: ownAddress, port: 0, backlog: 4096 }), 'listening');
  return `${protocol}//${ownAddress}:${(server.address() as { port: number }).port}`;
}

/**
 * Starts a cluster whose members are a round trip apart, with the settings that the manual gives for that. Resolves
 * with a function that changes the round trip.
 */
export async function startApart(members: readonly MemberProcess[], roundTripMs: number) {
  const delayOf = (ms: number) => [ms / 2, ms / 2] as const;
  const rule = { delayMs: delayOf(roundTripMs) };
  const urls = await Promise.all(members.map(({ peerUrl }) => distantUrl(peerUrl, rule)));
  const heartbeatMs = Math.max(100, roundTripMs);
  for (const [at, member] of members.entries()) {
    member.startWith([
      `--initial-cluster=${members.map(({ name }, other) => `${name}=${urls[other]}`)}`,
      `--initial-advertise-peer-urls=${urls[at]}`,
      `--heartbeat-interval=${heartbeatMs}`,
      `--election-timeout=${10 * heartbeatMs}`,
    ]);
  }
  return (ms: number) => void Object.assign(rule, { delayMs: delayOf(ms) });
}

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { DnsServer, noSuchName } from '../testdata/dns-server.ts';
import { addressesInDns, namesInDns } from './ask-dns.ts';

/** A server that responds only to queries for the IPv4 address of db.test. */
async function settings(timeoutMs: number) {
  const asked: string[] = [];
  const socket = createSocket('udp4', (query, from) => {
    const end = query.indexOf(0, 12);
    const name = query.toString('latin1', 13, end).replace(/[^\w]/g, '.');
    asked.push(name);
    if (name !== 'db.test' || query.readUInt16BE(end + 1) !== 1) return;
    const header = [...query.subarray(0, 2), 0x85, 0x80, 0, 1, 0, 1, 0, 0, 0, 0];
    const answer = [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 10, 0, 0, 1];
    socket.send(Buffer.from([...header, ...query.subarray(12, end + 5), ...answer]), from.port, from.address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void socket.close());
  return {
    asked,
    servers: [`127.0.0.1:${socket.address().port}`],
    domains: ['test'],
    dotsMin: 1,
    timeoutMs,
    attempts: 1,
    rotates: false,
    usesTcp: false,
  };
}

it('does not wait for a server that ignores IPv6 queries', async () => {
  expect(await addressesInDns('db', { ...(await settings(5_000)), attempts: 1_000 })).toEqual(['10.0.0.1']);
});

it('does not wait for a dead server again to learn that a name is missing', async () => {
  const dead = await settings(1);
  await using live = await DnsServer.start(() => ({ code: noSuchName }));
  await expect(addressesInDns('other.', dead)).rejects.toThrow('DNS has not responded');
  const both = { ...dead, servers: [...dead.servers, live.address], timeoutMs: 600_000 };
  await expect(addressesInDns('other.', both)).rejects.toMatchObject({ code: 'ENOTFOUND' });
});

it('asks for the names of an IPv6 address, and says that there is no response', async () => {
  const silent = await settings(1);
  await expect(namesInDns('fd00:a::1b', silent)).rejects.toThrow('DNS has not responded for fd00:a::1b');
  await expect.poll(() => silent.asked[0]).toBe(`b.1.${'0.'.repeat(22)}a.0.0.0.0.0.d.f.ip6.arpa`);
});

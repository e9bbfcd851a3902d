import { writes } from '../suite/gateway.ts';
import { NameServer } from '../suite/name-server.ts';
import type { Scenario } from '../suite/scenario.ts';
import type { World } from '../suite/world.ts';
import { peerCertificate, serveNames, startByName } from './names.ts';

/** Starts a further DNS server, which knows no names. */
function otherServer(world: World, address: string): Promise<NameServer> {
  world.shell(`ip address add ${address}/16 dev switch`);
  return NameServer.listen(address);
}

/** Several DNS servers, of which some misbehave. */
export const nameServers: readonly Scenario[] = [
  {
    name: 'addresses, SRV records and reverse lookups come from the third DNS server if the others fail or refuse',
    async run(world) {
      const flags = await peerCertificate('DNS:*.test');
      const members = [await world.member({ peerScheme: 'https' }), await world.member({ peerScheme: 'https' })];
      const dns = await serveNames(world, members);
      dns.services.set('_etcd-client._tcp.test', ['m2.test', 2379]);
      (await otherServer(world, '10.0.0.252')).failureCode = 2;
      (await otherServer(world, '10.0.0.253')).failureCode = 5;
      world.file('resolv.conf', 'nameserver 10.0.0.252\nnameserver 10.0.0.253\nnameserver 10.0.0.254\n');
      for (const member of members) startByName(member, members, flags);
      await writes(members);
      await world.tool('etcdctl', '--discovery-srv=test', 'get', 'a');
    },
  },
  {
    name: 'a slow DNS server has the time that resolv.conf allows, although the next one knows nothing',
    async run(world) {
      const member = await world.single();
      const dns = await serveNames(world, [member]);
      dns.delayMs = 7_000;
      dns.services.set('_etcd-client._tcp.test', ['near.test', 2379]);
      await otherServer(world, '10.0.0.253');
      world.file('hosts', `${member.host} near.test\n`);
      world.file('resolv.conf', 'nameserver 10.0.0.254\nnameserver 10.0.0.253\noptions timeout:15\n');
      const ways = ['--endpoints=m1.test:2379', '--discovery-srv=test'];
      await Promise.all(ways.map((way) => world.tool('etcdctl', way, 'get', 'a')));
    },
  },
];

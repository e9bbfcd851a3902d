import { writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';

/** Host names and addresses. */
export const names: readonly Scenario[] = [
  {
    name: 'a member is found again when its name gets a new address',
    async run(world) {
      const dns = await world.nameServer();
      const members = await world.three();
      const [a, b, c] = members;
      const flags = (name: string) => [
        `--initial-cluster=${members.map((each) => `${each.name}=http://${each.name}.test:2380`)}`,
        `--initial-advertise-peer-urls=http://${name}.test:2380`,
        '--listen-peer-urls=http://0.0.0.0:2380',
      ];
      for (const member of members) dns.addresses.set(`${member.name}.test`, member.host);
      for (const member of members) member.startWith(flags(member.name));
      await writes(members);
      await Promise.all([b.stop('SIGKILL'), c.stop('SIGKILL')]);
      world.shell('ip address flush dev eth0; ip address add 10.0.1.2/16 dev eth0', b);
      b.host = '10.0.1.2';
      dns.addresses.set('m2.test', b.host);
      b.startWith(flags(b.name));
      await world.timed('the outage', () => writes([a, b]));
    },
  },
];

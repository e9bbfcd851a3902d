import { expect, it } from 'vitest';
import { completeName, parseSearchDomains } from './search-domains.ts';

it('the last line counts, comments and unknown lines do not', () => {
  const text =
    '# search a\nnameserver 10.0.0.10\ndomain b\nsearch ns.svc.cluster.local svc.cluster.local. ; c\noptions edns0 ndots:5\n';
  expect(parseSearchDomains(text)).toEqual({ domains: ['ns.svc.cluster.local', 'svc.cluster.local'], dotsMin: 5 });
  expect(parseSearchDomains('')).toEqual({ domains: [], dotsMin: 1 });
});

it('a name is completed before it is tried as it is, unless it has enough dots or ends in one', () => {
  const search = { domains: ['svc', 'local'], dotsMin: 3 };
  expect(completeName('_etcd._tcp.etcd', search)).toEqual([
    '_etcd._tcp.etcd.svc',
    '_etcd._tcp.etcd.local',
    '_etcd._tcp.etcd',
  ]);
  expect(completeName('a.b.c.d', search)).toEqual(['a.b.c.d', 'a.b.c.d.svc', 'a.b.c.d.local']);
  expect(completeName('a.', search)).toEqual(['a.']);
});

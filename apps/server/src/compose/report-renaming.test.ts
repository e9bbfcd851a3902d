import { expect, it } from 'vitest';
import { parseEtcdUrls } from '../config/etcd-url.ts';
import { reportRenaming, reportRestoredPeerUrl } from './report-renaming.ts';

it.each([
  [{ name: 'db2' }, ['the data of member "db2" is used by "db3"']],
  [{ name: 'db2', clientUrls: [] }, ['the data of member "db2" is used by "db3"']],
  [{ name: 'default', clientUrls: ['http://localhost:2379'] }, ['the data of member "default" is used by "db3"']],
  [{ name: 'default', clientUrls: [] }, []],
  [{ name: 'db3' }, []],
  [{ name: '' }, []],
  [undefined, []],
])('data stored by %j and used by db3 is worth the warnings %j', (stored, expected) => {
  const warnings: string[] = [];
  reportRenaming(stored, { name: 'db3', dataDir: 'data2' }, { warn: (message) => warnings.push(message) });
  expect(warnings).toEqual(expected);
});

it.each([
  ['http://localhost:2380', 'https://10.0.0.1:2380', ['member update 1f --peer-urls=https://10.0.0.1:2380']],
  ['http://localhost:2380', 'http://localhost:2380', []],
  ['https://10.0.0.1:2380', 'http://localhost:2380', []],
])('a member known by %s that advertises %s gets the advice %j', (known, advertised, expected) => {
  const advice: unknown[] = [];
  reportRestoredPeerUrl({ id: 0x1fn, peerUrls: [known] }, parseEtcdUrls(advertised), {
    warn: (_, fields) => advice.push(fields?.['what-to-do']),
  });
  expect(advice).toEqual(expected.map((text) => expect.stringContaining(text)));
});

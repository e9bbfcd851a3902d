import { expect, it } from 'vitest';
import { reportRenaming } from './report-renaming.ts';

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

import { expect, it } from 'vitest';
import { utf8 } from '../gateway/bytes.ts';
import type { EntryPage } from './backups.ts';
import { morePages } from './more-pages.ts';

it('a search goes on after answers without any keys', async () => {
  const deleted = { key: utf8('/z'), kind: 'deleted' } as const;
  const responses: EntryPage[] = [
    { revision: '7', entries: [], next: utf8('/k') },
    { revision: '7', entries: [], next: utf8('/q') },
    { revision: '7', entries: [deleted], next: undefined },
  ];
  const asked: string[] = [];
  const list = async (point: object, { key }: { key: Uint8Array }) => {
    asked.push(`${JSON.stringify(point)} ${new TextDecoder().decode(key)}`);
    return responses[asked.length - 1] as EntryPage;
  };
  const range = { key: utf8('/'), end: utf8('0') };
  let pages: readonly EntryPage[] = [];
  for await (const known of morePages(list, { atMs: 1 }, range, [])) pages = known;
  expect(pages.flatMap(({ entries }) => entries)).toEqual([deleted]);
  expect(asked).toEqual(['{"atMs":1} /', '{"revision":"7"} /k', '{"revision":"7"} /q']);
});

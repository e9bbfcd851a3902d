import { readdirSync, readFileSync } from 'node:fs';
import { expect, expectTypeOf, it } from 'vitest';
import { type Finding, found, noted } from '../checks/finding.ts';
import { adviceOf } from './advice.ts';

it('details are inserted as they are', () => {
  expect(adviceOf({ key: 'database-damaged/no-donor', command: '`$& {command}' })).toMatch(/ "`\$& \{command\}"\.$/);
});

it('the types admit only advice from the catalogue, with all its details', () => {
  const made = found('warning', 'log-failing', 'Seen.');
  expect(made.text).toBe('Seen. Requests are served, but not recorded. Free its disk, or restart its reader.');
  const refused = (): Finding[] => [
    // @ts-expect-error
    { ...made, text: 'Reboot.' },
    // @ts-expect-error
    found('warning', 'Reboot.', 'Seen.'),
    // @ts-expect-error
    found('warning', 'corrupt-alarm/member', 'Seen.'),
    // @ts-expect-error
    found('warning', 'hint/log-in', 'Seen.'),
    // @ts-expect-error
    noted('warning', 'Seen.'),
  ];
  expectTypeOf(refused).toBeFunction();
});

it('no finding gives orders in what it has seen', () => {
  const folder = new URL('../checks/', import.meta.url);
  const order = /['"`.] ?(Check|Start|Restart|Stop|Remove|Replace|Restore|Delete|Raise|Run|Give|Renew|Upgrade) \S+/g;
  const orders = readdirSync(folder)
    .filter((name) => name.endsWith('-findings.ts'))
    .flatMap(
      (name) =>
        readFileSync(new URL(name, folder), 'utf8')
          .replaceAll(/^\s*(\/\/|\/?\*).*/gm, '')
          .match(order) ?? [],
    );
  expect(orders).toEqual([]);
});

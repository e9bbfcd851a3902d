import assert from 'node:assert/strict';
import { open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** Large enough for a page of its own, which later writes leave alone. */
export const coldValue = 'a cold value '.repeat(1000);

/** Writes the key `cold`, and enough after it that its page is not the last one. */
export async function putColdValue(put: (key: string, value: string) => Promise<unknown>): Promise<void> {
  await put('cold', coldValue);
  for (let at = 0; at < 8; at++) await put(`filler ${at}`, 'x'.repeat(3000));
}

/** Overwrites four bytes of the cold value in a member's database. The member may be running. */
export async function damageColdValue({ dataDir }: { readonly dataDir: string }): Promise<void> {
  const path = join(dataDir, 'member/snap/db');
  let bytes = await readFile(path);
  // The database is committed a little later than the log.
  for (let attempt = 0; !bytes.includes('filler 7'); attempt++) {
    assert(attempt < 600, `${path} gets the cold value`);
    await setTimeout(100);
    bytes = await readFile(path);
  }
  await using file = await open(path, 'r+');
  for (let at = bytes.indexOf(coldValue); at >= 0; at = bytes.indexOf(coldValue, at + coldValue.length)) {
    await file.write('XXXX', at + 100);
  }
}

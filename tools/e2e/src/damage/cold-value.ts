import { open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Database, type Leaf } from '@quorate/bbolt';
import { NodeDisk } from '@quorate/node-ports';
import { eventually } from '../scenarios/suite/gateway.ts';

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
  // The database is committed later than the log. During a commit, the file may have the filler but not yet the value.
  const isCommitted = async () => {
    const leaves: Buffer[] = [];
    const onLeaf = ({ bytes }: Leaf) => leaves.push(Buffer.from(bytes));
    await Database.scanAhead(new NodeDisk(), path, { bucket: 'key', onLeaf });
    return leaves.some((leaf) => leaf.includes('filler 7'));
  };
  await eventually(`cold value in ${path}`, isCommitted, 60_000);
  const bytes = await readFile(path);
  await using file = await open(path, 'r+');
  for (let at = bytes.indexOf(coldValue); at >= 0; at = bytes.indexOf(coldValue, at + coldValue.length)) {
    await file.write('XXXX', at + 100);
  }
}

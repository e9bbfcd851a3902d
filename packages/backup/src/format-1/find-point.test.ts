import { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { encodeObject } from '../object/encoding.ts';
import { EntryBlocks, entryKind } from '../object/entry.ts';
import { findPoint } from '../restore/find-point.ts';
import { FaultyTarget } from '../testdata/faulty-target.ts';
import { clusterId, compressionNow } from '../testdata/small-cluster.ts';

const format = { compression: compressionNow, random: new SeededRandom(1), key: undefined };
const [revision, ms] = [
  (value: number) => `${value}`.padStart(19, '0'),
  (value: number) => `${value}`.padStart(13, '0'),
];
const bytesOf = (...numbers: number[]) =>
  Buffer.from(numbers.map((each) => each.toString(16).padStart(16, '0')).join(''), 'hex');

it.each([
  ['is timed', 10_500, false, undefined],
  ['nobody saw', 20_000, false, /-2-20000 .*:10Z.*-4-0 .*:30Z/],
  ['a damaged segment follows', 20_000, true, /-2-20000 .*:20Z.*-5-0 .*:31Z/],
])('format 1 gives the state, or the points around it, at a time that %s', async (_, atMs, isDamaged, offer) => {
  const target = new FaultyTarget(new VirtualClock());
  const folder = `${clusterId}/${ms(0)}-00000000`;
  const entries = new EntryBlocks();
  entries.add(entryKind.mark, bytesOf(30_000), bytesOf(4, 0, 10_000));
  entries.add(entryKind.mark, bytesOf(31_000), bytesOf(5, 0));
  const segment = `${folder}/changes/${revision(2)}-${revision(5)}-${ms(30_000)}-${ms(31_000)}-00000000`;
  await target.put(`${folder}/copies/${revision(2)}-${ms(5000)}-00000000/000000.last`, Uint8Array.of(0));
  await target.put(segment, await encodeObject(entries.finish(), format));
  if (isDamaged) target.flip(segment);
  const finding = findPoint(target, format, { atMs });
  if (offer === undefined) expect(await finding).toMatchObject({ revision: 2 });
  else await expect(finding).rejects.toThrow(offer);
});

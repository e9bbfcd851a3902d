import { SeededRandom, VirtualClock } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { encodeObject } from '../object/encoding.ts';
import { EntryBlocks, entryKind } from '../object/entry.ts';
import { findMoment } from '../restore/find-point.ts';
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
  ['nobody saw', 20_000, false, { fromMs: 10_000, toMs: 30_000, fromRevision: 3, toRevision: 4 }],
  ['a damaged segment follows', 20_000, true, { fromMs: 20_000, toMs: 31_000, fromRevision: 3, toRevision: 5 }],
])('format 1 names the revisions in doubt at a time that %s', async (_, atMs, isDamaged, untimed) => {
  const target = new FaultyTarget(new VirtualClock());
  const folder = `${clusterId}/${ms(0)}-00000000`;
  const entries = new EntryBlocks();
  entries.add(entryKind.mark, bytesOf(30_000), bytesOf(4, 0, 10_000));
  entries.add(entryKind.mark, bytesOf(31_000), bytesOf(5, 0));
  const segment = `${folder}/changes/${revision(2)}-${revision(5)}-${ms(30_000)}-${ms(31_000)}-00000000`;
  await target.put(`${folder}/copies/${revision(2)}-${ms(5000)}-00000000/000000.last`, Uint8Array.of(0));
  await target.put(segment, await encodeObject(entries.finish(), format));
  if (isDamaged) target.flip(segment);
  expect(await findMoment(target, format, { atMs })).toMatchObject({ revision: 2, untimed });
});

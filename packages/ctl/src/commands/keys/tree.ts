import { type KeyRange, prefix } from '@quorate/client/raw';
import { RangeRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { readAllowed } from '../../connection/read-allowed.ts';
import { badArguments } from '../../ctl-error.ts';
import { TextWriter } from '../../printing/text-writer.ts';
import { visibleKey } from '../../text/visible-key.ts';
import { inSnapshotIfLarge } from '../usage/in-snapshot-if-large.ts';
import { keyTree, treeLines } from './key-tree.ts';
import { missingKey } from './missing-key.ts';

/** Prefixes that usually hold all keys. A narrow one is not worth a snapshot, and counting its keys stalls etcd too. */
const wholeStore = /^(\/(registry\/?)?)?$/;

/** `tree [prefix]` */
export async function tree(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [given = ''] = args;
  if (args.length > 1) throw badArguments('tree takes one prefix');
  const separator = flags.string('separator');
  if (separator === '') throw badArguments('--separator must not be empty');
  using cluster = await Cluster.connect(context);
  const { Range } = services['etcdserverpb.KV'];
  const wanted = prefix(Buffer.from(given));
  const read = async (range: KeyRange) => {
    if (wholeStore.test(given) && range === wanted) {
      // This fails for users who may read only some prefixes, which need no snapshot.
      await cluster.read(Range, RangeRequest.create({ key: range.key, countOnly: true }));
      const copied = await inSnapshotIfLarge(context, cluster, (file) => file.keys());
      if (copied) return copied.filter((key) => Buffer.from(key.subarray(0, given.length)).toString() === given);
    }
    return (await cluster.read(Range, RangeRequest.create({ ...range, keysOnly: true }))).kvs.map(({ key }) => key);
  };
  const found = (await readAllowed(context, cluster, wanted, read)).flat().map((key) => Buffer.from(key));
  if (found.length === 0) io.stderr.write(`${await missingKey(context, cluster, given, true)}\n`);
  // The name of a folder means only what is in it.
  const folder = given === '' || given.endsWith(separator) ? given : given + separator;
  const below = found.filter((key) => key.subarray(0, Buffer.byteLength(folder)).equals(Buffer.from(folder)));
  const [root, keys] = below.length > 0 ? [folder, below] : [given, found];
  // A line holds one key, whatever is in it.
  const names = keys.map((key) => visibleKey(key.subarray(Buffer.byteLength(root))));
  const out = new TextWriter();
  out.line(root === '' ? '.' : root);
  for (const line of treeLines(keyTree(names, separator), flags.number('depth') || Number.POSITIVE_INFINITY))
    out.line(line);
  await out.printTo(io.stdout);
}

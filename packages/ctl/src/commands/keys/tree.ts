import { type KeyRange, prefix } from '@quorate/client/raw';
import { RangeRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { readAllowed } from '../../connection/read-allowed.ts';
import { badArguments } from '../../ctl-error.ts';
import { TextWriter } from '../../printing/text-writer.ts';
import { visibleKey } from '../../text/visible-key.ts';
import { keyTree, treeLines } from './key-tree.ts';
import { missingKey } from './missing-key.ts';

/** `tree [prefix]` */
export async function tree(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [given = ''] = args;
  if (args.length > 1) throw badArguments('tree takes one prefix');
  const separator = flags.string('separator');
  if (separator === '') throw badArguments('--separator must not be empty');
  using cluster = await Cluster.connect(context);
  const { Range } = services['etcdserverpb.KV'];
  const read = (range: KeyRange) => cluster.read(Range, RangeRequest.create({ ...range, keysOnly: true }));
  const answers = await readAllowed(context, cluster, prefix(Buffer.from(given)), read);
  const found = answers.flatMap(({ kvs }) => kvs.map(({ key }) => Buffer.from(key)));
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

import { RangeRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments } from '../../ctl-error.ts';
import { Name, TextWriter } from '../../printing/text-writer.ts';
import { keyCount } from '../../text/key-count.ts';
import type { Pair } from '../diff/named-keys.ts';
import { readKeysFile } from '../diff/read-keys-file.ts';
import { replaceValue } from './replace-value.ts';

/** Keys that are written at the same time. More are not faster, and delay other clients. */
const keysAtOnceMax = 64;

/** `import <file>`: writes the keys in a file that differ from those in the cluster. */
export async function importKeys(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [path] = args;
  if (path === undefined || args.length > 1) throw badArguments('import takes one file');
  const isTried = flags.bool('dry-run');
  const pairs = await readKeysFile(path, io, flags.string('encoding'), (text) => io.stderr.write(`Warning: ${text}\n`));
  using cluster = await Cluster.connect(context);
  let written = 0;
  for (let start = 0; start < pairs.length; start += keysAtOnceMax) {
    const some = pairs.slice(start, start + keysAtOnceMax);
    const changes = await Promise.all(some.map((pair) => importKey(cluster, pair, isTried)));
    const out = new TextWriter();
    for (const [index, change] of changes.entries()) {
      if (change === undefined) continue;
      written++;
      out.line(`${change} `, new Name(some[index]?.key ?? ''));
    }
    await out.printTo(io.stdout);
  }
  const same = pairs.length - written;
  io.stderr.write(
    `${keyCount(written)} ${isTried ? 'would be written' : 'written'}, ${same} had the same value already\n`,
  );
}

/** Resolves with what happens to the key; `undefined` if it has this value already. */
async function importKey(
  cluster: Cluster,
  { key, value }: Pair,
  isTried: boolean,
): Promise<'changed' | 'created' | undefined> {
  const { kvs } = await cluster.read(services['etcdserverpb.KV'].Range, RangeRequest.create({ key }));
  const [before] = kvs;
  if (before !== undefined && Buffer.compare(before.value, value) === 0) return undefined;
  if (!isTried) await replaceValue(cluster, key, before, value);
  return before === undefined ? 'created' : 'changed';
}

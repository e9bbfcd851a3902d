import { type KeyRange, prefix } from '@quorate/client/raw';
import { RangeRequest, services } from '@quorate/protocol';
import { compareBytes, isOpenEnd } from '@quorate/protocol/key-order';
import type { Flags } from '../../arguments/flags.ts';
import { parseFlags } from '../../arguments/parse-flags.ts';
import { clusterNameFlag } from '../../clusters/use-saved-cluster.ts';
import { type CommandContext, flagsOfPath } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { readAllowed } from '../../connection/read-allowed.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { Name, TextWriter } from '../../printing/text-writer.ts';
import { changeLines } from './change-lines.ts';
import { type NamedKeys, namedKeys, type Pair } from './named-keys.ts';
import { readKeysFile } from './read-keys-file.ts';

/** The keys of one side. */
interface Found {
  readonly pairs: readonly Pair[];
  /** The parts that the user may read, unless that is all of it. */
  readonly readable?: readonly KeyRange[];
}

/** `diff <prefix> [other prefix]` */
export async function diff(context: CommandContext): Promise<number> {
  const { args, flags, io } = context;
  const [first, second = first] = args;
  if (first === undefined || second === undefined || args.length > 2)
    throw badArguments('diff takes one or two prefixes');
  if (args.length < 2 && !['rev', 'to-rev', 'to-cluster', 'to-file'].some((flag) => flags.isGiven(flag))) {
    throw badArguments('there is nothing to compare with', 'Give another prefix, --rev, --to-cluster or --to-file.');
  }
  using cluster = await Cluster.connect(context);
  const one = await keysBelow(context, cluster, first, flags.number('rev'));
  const other = await otherKeys(context, cluster, second);
  const [before, after] = namedKeys({ prefix: first, pairs: one.pairs }, { prefix: second, pairs: other.pairs });
  if (before.values.size + after.values.size === 0) io.stderr.write('There are no keys on either side.\n');
  const changed = [...new Set([...before.values.keys(), ...after.values.keys()])].filter(
    // A key that cannot be read is not a missing one.
    (name) =>
      !isSame(before.values.get(name), after.values.get(name)) &&
      isReadable(one, before, name) &&
      isReadable(other, after, name),
  );
  const out = new TextWriter();
  for (const name of changed.sort()) {
    const [old, young] = [before.values.get(name), after.values.get(name)];
    const key = Buffer.from(name, 'latin1');
    const names = [
      new Name(Buffer.concat([Buffer.from(before.start), key])),
      new Name(Buffer.concat([Buffer.from(after.start), key])),
    ] as const;
    if (flags.bool('keys-only')) out.line(`${old ? (young ? 'changed' : 'deleted') : 'created'} `, names[old ? 0 : 1]);
    else {
      out.line('--- ', ...(old ? [names[0], placeOf(flags, ['rev'])] : ['/dev/null']));
      out.line('+++ ', ...(young ? [names[1], placeOf(flags, ['to-cluster', 'to-file', 'to-rev'])] : ['/dev/null']));
      for (const line of await changeLines(old, young)) out.line(...line);
    }
  }
  await out.printTo(io.stdout);
  if (!flags.bool('exit-code')) return exitCode.ok;
  if (changed.length > 0) return exitCode.error;
  if (one.readable === undefined && other.readable === undefined) return exitCode.ok;
  throw new CtlError(
    exitCode.error,
    'permission denied: keys that this user may not read could differ',
    'Compare a prefix that the user may read completely. `tree` shows their keys.',
  );
}

function isReadable({ readable }: Found, { start }: NamedKeys, name: string): boolean {
  if (readable === undefined) return true;
  const wanted = Buffer.concat([Buffer.from(start), Buffer.from(name, 'latin1')]);
  return readable.some(
    ({ key, rangeEnd }) =>
      compareBytes(key, wanted) <= 0 && (isOpenEnd(rangeEnd) || compareBytes(wanted, rangeEnd) < 0),
  );
}

/** Where a side of the comparison is from, if that was given. */
function placeOf(flags: Flags, names: readonly string[]): string {
  const given = names.filter((name) => flags.isGiven(name)).map((name) => flags.value(name));
  return given.length === 0
    ? ''
    : ` (${given.map((value) => (typeof value === 'bigint' ? `revision ${value}` : value)).join(', ')})`;
}

async function otherKeys(context: CommandContext, cluster: Cluster, start: string): Promise<Found> {
  const { flags } = context;
  const file = flags.string('to-file');
  if (file !== '') return { pairs: await readKeysFile(file, context.io, flags.string('encoding')) };
  const name = flags.string('to-cluster');
  const revision = flags.number('to-rev');
  if (name === '') return keysBelow(context, cluster, start, revision);
  using other = await Cluster.connect(onlyNamed(context, name));
  return await keysBelow(context, other, start, revision);
}

/** The same command for a saved cluster, without flags and variables for the first one. */
function onlyNamed(context: CommandContext, name: string): CommandContext {
  const { io, path, tool } = context;
  const variables = Object.entries(io.env).filter(([variable]) => !variable.startsWith(`${tool.environmentPrefix}_`));
  const { flags } = parseFlags(flagsOfPath(path), [`--${clusterNameFlag}`, name]);
  return { ...context, flags, io: { ...io, env: Object.fromEntries(variables) } };
}

async function keysBelow(context: CommandContext, cluster: Cluster, start: string, revision: number): Promise<Found> {
  const { Range } = services['etcdserverpb.KV'];
  const read = async (range: KeyRange) => {
    const { kvs } = await cluster.read(Range, RangeRequest.create({ ...range, revision }));
    return { range, kvs };
  };
  const wanted = prefix(start);
  const parts = await readAllowed(context, cluster, wanted, read);
  const pairs = parts.flatMap(({ kvs }) => kvs);
  return parts[0]?.range === wanted ? { pairs } : { pairs, readable: parts.map(({ range }) => range) };
}

function isSame(one: Uint8Array | undefined, other: Uint8Array | undefined): boolean {
  return one !== undefined && other !== undefined && Buffer.compare(one, other) === 0;
}

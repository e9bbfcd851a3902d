import { type KeyRange, prefix } from '@quorate/client/raw';
import { RangeRequest, services } from '@quorate/protocol';
import type { Flags } from '../../arguments/flags.ts';
import { parseFlags } from '../../arguments/parse-flags.ts';
import { clusterNameFlag } from '../../clusters/use-saved-cluster.ts';
import { type CommandContext, flagsOfPath } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { readAllowed } from '../../connection/read-allowed.ts';
import { badArguments, exitCode } from '../../ctl-error.ts';
import { Name, TextWriter } from '../../printing/text-writer.ts';
import { changeLines } from './change-lines.ts';
import { namedKeys, type Pair } from './named-keys.ts';
import { readKeysFile } from './read-keys-file.ts';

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
  const [before, after] = namedKeys(
    { prefix: first, pairs: await keysBelow(context, cluster, first, flags.number('rev')) },
    { prefix: second, pairs: await otherKeys(context, cluster, second) },
  );
  if (before.values.size + after.values.size === 0) io.stderr.write('There are no keys on either side.\n');
  const changed = [...new Set([...before.values.keys(), ...after.values.keys()])].filter(
    (name) => !isSame(before.values.get(name), after.values.get(name)),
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
  return changed.length > 0 && flags.bool('exit-code') ? exitCode.error : exitCode.ok;
}

/** Where a side of the comparison is from, if that was given. */
function placeOf(flags: Flags, names: readonly string[]): string {
  const given = names.filter((name) => flags.isGiven(name)).map((name) => flags.value(name));
  return given.length === 0
    ? ''
    : ` (${given.map((value) => (typeof value === 'bigint' ? `revision ${value}` : value)).join(', ')})`;
}

async function otherKeys(context: CommandContext, cluster: Cluster, start: string): Promise<readonly Pair[]> {
  const { flags } = context;
  const file = flags.string('to-file');
  if (file !== '') return readKeysFile(file, context.io, flags.string('encoding'));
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

async function keysBelow(
  context: CommandContext,
  cluster: Cluster,
  start: string,
  revision: number,
): Promise<readonly Pair[]> {
  const { Range } = services['etcdserverpb.KV'];
  const read = (range: KeyRange) => cluster.read(Range, RangeRequest.create({ ...range, revision }));
  return (await readAllowed(context, cluster, prefix(start), read)).flatMap(({ kvs }) => kvs);
}

function isSame(one: Uint8Array | undefined, other: Uint8Array | undefined): boolean {
  return one !== undefined && other !== undefined && Buffer.compare(one, other) === 0;
}

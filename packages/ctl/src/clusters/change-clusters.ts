import { resolve } from 'node:path';
import { shellWord } from '@quorate/go-text';
import type { FlagSpec, FlagValue } from '../arguments/flag-spec.ts';
import { formatFlagValue } from '../arguments/flag-value.ts';
import { setFlagsFromEnvironment } from '../arguments/flags-from-environment.ts';
import { type CommandContext, inheritedFlags } from '../command-spec.ts';
import { badArguments } from '../ctl-error.ts';
import { print } from '../printing/print.ts';
import { readSavedClusters, type SavedFlags, writeSavedClusters } from './saved-clusters.ts';
import { clusterNameFlag, unknownCluster } from './use-saved-cluster.ts';

/** These are about a single command. */
const notSaved = new Set([clusterNameFlag, 'debug', 'decode', 'hex', 'write-out']);

/** Paths are saved in full, so that they are found from every folder. */
const paths = new Set(['cacert', 'cert', 'key']);

/** `cluster list` */
export async function listClusters(context: CommandContext): Promise<void> {
  const { current, clusters } = readSavedClusters(context.io.env);
  const rows = Object.entries(clusters).map(([name, saved]) => ({
    name,
    isCurrent: name === current,
    address: [saved.endpoints ?? saved['discovery-srv'] ?? ''].flat().join(','),
    user: [saved.user ?? ''].flat().join().replace(/:.*/s, ''),
  }));
  if (rows.length === 0 && context.io.stderr.isTerminal) {
    context.io.stderr.write(`None yet: see ${context.tool.name} cluster save --help\n`);
  }
  const width = Math.max(...rows.map(({ name }) => name.length));
  await print(context, {
    simple: (out) => {
      for (const { name, isCurrent, address, user } of rows)
        out.line(`${isCurrent ? '*' : ' '} ${name.padEnd(width)}  ${address}${user && `  user ${user}`}`);
    },
    json: () => rows.map(({ isCurrent, ...row }) => ({ ...row, current: isCurrent })),
    table: () => ({
      headings: ['Current', 'Name', 'Endpoints', 'User'],
      rows: rows.map(({ name, isCurrent, address, user }) => [isCurrent ? '*' : '', name, address, user]),
    }),
  });
}

/** `cluster save <name>`: saves the flags that were given, and those from the environment. */
export async function saveCluster(context: CommandContext): Promise<void> {
  const { flags, io, path, tool } = context;
  const name = nameOf(context);
  const specs = inheritedFlags(path);
  if (tool.environmentPrefix) setFlagsFromEnvironment(flags, specs, tool.environmentPrefix, io);
  const given = specs.filter((flag) => flags.isGiven(flag.name) && !notSaved.has(flag.name));
  if (!['endpoints', 'discovery-srv'].some((flag) => flags.isGiven(flag)))
    throw badArguments(
      'there is nothing to save without --endpoints',
      `Such as: ${tool.name} cluster save ${shellWord(name)} --endpoints https://10.0.0.1:2379 --cacert ca.pem --user alice`,
    );
  const saved: SavedFlags = Object.fromEntries(
    given.map((flag) => [flag.name, savedValue(flag, flags.value(flag.name))]),
  );
  const { current, clusters } = readSavedClusters(io.env);
  writeSavedClusters(io.env, { current, clusters: { ...clusters, [name]: saved } });
  if (current !== name)
    io.stdout.write(
      `Saved ${name}. To talk to it: --cluster-name ${shellWord(name)}, or always: ${tool.name} cluster use ${shellWord(name)}\n`,
    );
  else io.stdout.write(`Saved ${name}\n`);
}

/** `cluster use <name>` */
export async function useCluster(context: CommandContext): Promise<void> {
  const { flags, io, tool } = context;
  const { clusters } = readSavedClusters(io.env);
  if (flags.bool('none')) {
    writeSavedClusters(io.env, { clusters });
    io.stdout.write('Commands talk to no saved cluster unless they name one\n');
    return;
  }
  const name = nameOf(context);
  if (!Object.hasOwn(clusters, name)) throw unknownCluster(name, Object.keys(clusters));
  writeSavedClusters(io.env, { current: name, clusters });
  io.stdout.write(`Commands talk to ${name}\n`);
  const variable = `${tool.environmentPrefix}_ENDPOINTS`;
  if (io.env[variable]) io.stderr.write(`In this shell they do not, because ${variable} is set\n`);
}

/** `cluster remove <name>` */
export async function removeCluster(context: CommandContext): Promise<void> {
  const { io } = context;
  const name = nameOf(context);
  const { current, clusters } = readSavedClusters(io.env);
  if (!Object.hasOwn(clusters, name)) throw unknownCluster(name, Object.keys(clusters));
  const { [name]: _, ...others } = clusters;
  writeSavedClusters(io.env, { current: current === name ? undefined : current, clusters: others });
  io.stdout.write(`Removed ${name}\n`);
}

function nameOf({ args, path }: CommandContext): string {
  const [name] = args;
  if (!name || args.length > 1) throw badArguments(`cluster ${path.at(-1)?.name} takes one name`);
  return name;
}

function savedValue({ kind, name }: FlagSpec, value: FlagValue): string | readonly string[] {
  if (Array.isArray(value)) return value;
  const text = formatFlagValue(kind, value);
  return paths.has(name) && text !== '' ? resolve(text) : text;
}

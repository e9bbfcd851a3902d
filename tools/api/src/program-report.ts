import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { type CommandSpec, loadTool, toolNames } from '@quorate/ctl';
import { startMember } from '@quorate/server';

const server = fileURLToPath(new URL('../../../bin/quorate', import.meta.url));

/** Lists what scripts, configurations and dashboards rely on: commands, flags with their defaults, and metrics. */
export async function programReport(): Promise<string> {
  const lines = [...serverFlags(), ...(await commandLines()), ...(await metricNames())];
  return `${lines.join('\n')}\n`;
}

function serverFlags(): readonly string[] {
  const { stdout, stderr } = spawnSync(server, ['--help'], { encoding: 'utf8' });
  return [...`${stdout}${stderr}`.matchAll(/^ {2}(--[\w-]+.*)$/gm)].map(([, flag]) => `quorate ${flag}`).sort();
}

async function commandLines(): Promise<readonly string[]> {
  const tools = await Promise.all(toolNames.map((name) => loadTool(name)));
  return tools.flatMap(({ name, root }) => commandsBelow(root, name));
}

function commandsBelow(command: CommandSpec, words: string): readonly string[] {
  const flags = [...(command.persistentFlags ?? []), ...(command.flags ?? [])].map(({ name, shorthand, kind, value }) =>
    `${words} --${name}${shorthand === undefined ? '' : ` -${shorthand}`} ${kind} ${String(value)}`.trimEnd(),
  );
  const below = (command.subcommands ?? []).flatMap((child) => commandsBelow(child, `${words} ${child.name}`));
  return [`${words} ${command.parameters ?? ''}`.trimEnd(), ...flags.sort(), ...below];
}

async function metricNames(): Promise<readonly string[]> {
  await using member = await startMember({ inMemory: true });
  const text = await (await fetch(new URL('/metrics', member.clientUrl))).text();
  // Those of the garbage collector are missing until it has run.
  return [...text.matchAll(/^# TYPE (?!quorate_gc_)(.*)$/gm)].map(([, metric]) => `metric ${metric}`).sort();
}

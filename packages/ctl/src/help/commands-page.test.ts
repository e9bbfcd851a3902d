import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import type { FlagSpec } from '../arguments/flag-spec.ts';
import { type CommandSpec, localFlags } from '../command-spec.ts';
import { quoratectl } from '../tools/quoratectl.ts';
import { byName, groupsOf, shownDefault, usageLine } from './help-text.ts';

const renewal = 'To renew it, run in packages/ctl: vitest run commands-page -u';

const introduction = `# Commands of quoratectl

<!-- Generated. ${renewal} -->

[\`quoratectl\`](../apps/ctl/README.md) has the commands of \`etcdctl\` and \`etcdutl\`, and its own.
\`quoratectl COMMAND --help\` prints what this page says. Most examples leave out the word \`quoratectl\`.`;

/** The pages that explain a command. */
const pages: Partial<Record<string, string>> = {
  auth: '[Users, teams and TLS](access.md)',
  backup: '[Backups](backup.md), [When things are lost](lost.md)',
  cluster: '[Several clusters](../apps/ctl/README.md#several-clusters)',
  console: '[The web console](console.md)',
  doctor: '[Diagnosing](diagnosing.md)',
  import: '[the formats](../apps/ctl/README.md#import)',
  member: '[Members](operating.md#members)',
  shadow: '[Trying it beside etcd](trying.md#4-shadow-production)',
  snapshot: '[Snapshots](backup.md#snapshots), [When things are lost](lost.md#restore-the-cluster)',
  top: '[Diagnosing](diagnosing.md#clients)',
  usage: '[Diagnosing](diagnosing.md#space)',
};

function escaped(text: string): string {
  return text.replaceAll(/(`[^`]*`)|[<*|[]/g, (found, code) => code ?? `\\${found}`);
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const lines = [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return rows.length === 0 ? [] : [lines.join('\n')];
}

function flagTable(flags: readonly FlagSpec[]): readonly string[] {
  const rows = byName(flags).map((flag) => {
    const { name, shorthand, kind, required, usage } = flag;
    const value = shownDefault(flag);
    const typed = `${shorthand ? `-${shorthand}, ` : ''}--${name}${kind === 'bool' ? '' : ` ${kind}`}`;
    return [`\`${typed}\``, required ? 'required' : value ? `\`${value}\`` : '', escaped(usage)];
  });
  return table(['flag', 'default', 'meaning'], rows);
}

/** In a long help text, the lines that begin with a prompt or are indented are examples. */
function paragraphs(long: string): readonly string[] {
  const parts = long.split(/((?:^[$\t ].*\n?)+)/m).map((text, index) => {
    if (index % 2 === 0) return escaped(text.trim());
    const commands = text.replaceAll(/^\$? *\t?/gm, '').trim();
    return `<!-- not run: examples from a help text -->\n\n\`\`\`sh\n${commands}\n\`\`\``;
  });
  return parts.filter((text) => text !== '');
}

function sections(command: CommandSpec, parents: readonly string[] = []): readonly string[] {
  const { name, short, long = '', formats, subcommands } = command;
  const words = [...parents, name].join(' ');
  return [
    `${parents.length === 0 ? '##' : '###'} ${words}`,
    ...(subcommands ? [] : [`\`${usageLine(`quoratectl ${words}`, command)}\``]),
    ...(long.startsWith(short) ? [] : [escaped(short.replace(/\.?$/, '.'))]),
    ...(long === '' ? [] : paragraphs(long)),
    ...(pages[words] ? [`See ${pages[words]}.`] : []),
    ...flagTable(localFlags([command])),
    ...(formats ? [`Formats of \`-w\`: ${formats.map((format) => `\`${format}\``).join(', ')}.`] : []),
    ...byName(subcommands ?? []).flatMap((child) => sections(child, [...parents, name])),
  ];
}

it('the page of all commands says what --help says', async () => {
  const { root } = quoratectl();
  const groups = [...groupsOf(root)].map(([heading, commands]) => {
    const links = byName(commands).map(({ name }) => `[\`${name}\`](#${name})`);
    return `- ${heading}: ${links.join(', ')}`;
  });
  const page = [
    introduction,
    groups.join('\n'),
    '## Flags of every command',
    'Each has a variable, such as `ETCDCTL_DIAL_TIMEOUT` for `--dial-timeout`.',
    ...flagTable(localFlags([root])),
    ...byName(root.subcommands ?? []).flatMap((command) => sections(command)),
  ];
  const path = fileURLToPath(new URL('../../../../docs/quoratectl.md', import.meta.url));
  await expect(`${page.join('\n\n')}\n`).toMatchFileSnapshot(path, `docs/quoratectl.md is stale. ${renewal}`);
});

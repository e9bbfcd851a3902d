import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { proxyFlags } from '../grpc-proxy/proxy-flags.ts';
import { devFlags } from '../local-cluster/dev-command.ts';
import { gatewayCommand } from '../tcp-gateway/gateway-command.ts';
import type { FlagDefinition } from './flag-kind.ts';
import { flagSections } from './flags.ts';

const introduction = `# Flags

<!-- Generated. To renew it, run in apps/server: vitest run flags-page -u -->

The flags are those of etcd 3.7.1; their [names in 3.5 and 3.6](coming-from-etcd.md#on-the-same-data-directories) work too.
They can also be set by [environment variables or in a
file](reference.md#environment-variables-and-configuration-file). There are also \`--config-file\`, \`--check-config\`, \`--version\` and \`--help\`.`;

/** The pages that explain the flags of a section. */
const pages: Partial<Record<string, string>> = {
  Member: '[Feature gates](reference.md#feature-gates), [Memory](operating.md#memory), [Space](operating.md#space)',
  Clustering: '[Operating](operating.md#a-cluster-of-three), [Discovery](discovery.md)',
  Security: '[TLS](operating.md#tls), [Access](access.md)',
  Auth: '[Access](access.md#reference)',
  'Profiling and Monitoring': '[Monitoring](operating.md#monitoring), [Profiles](operating.md#profiles)',
  Backup: '[Backups](backup.md)',
  'Distributed tracing': '[Tracing](operating.md#tracing)',
  'quorate dev': '[Start](start.md#three-members)',
  'quorate gateway start': '[Proxies](proxies.md)',
  'quorate grpc-proxy start': '[Proxies](proxies.md)',
};

type FlagTable = Readonly<Record<string, FlagDefinition<unknown>>>;

const subCommands: Readonly<Record<string, FlagTable>> = {
  'quorate dev': devFlags,
  'quorate gateway start': gatewayCommand.flags,
  'quorate grpc-proxy start': proxyFlags,
};

/** A flag that has the same default and meaning in an earlier table is only named. */
const earlierTables: Readonly<Record<string, FlagTable>> = {
  'a member': Object.assign({}, ...Object.values(flagSections)),
  'the gateway': gatewayCommand.flags,
};

/** `--help` prints etcd's default for these, but a member without them is stricter. */
const stricterIfUnset = new Set(['cors', 'host-whitelist']);

function rowOf([name, { default: value, help }]: [string, FlagDefinition<unknown>]): string {
  return `| \`--${name}\` | ${value === '' || stricterIfUnset.has(name) ? '' : `\`${value}\``} | ${help} |`;
}

function section([title, flags]: [string, FlagTable]): string {
  const rows = new Map(Object.entries(flags).map((flag) => [flag[0], rowOf(flag)]));
  const notes = pages[title] === undefined ? [] : [`See ${pages[title]}.`];
  for (const [owner, table] of flags === proxyFlags ? Object.entries(earlierTables) : []) {
    const shared = Object.entries(table).filter((flag) => rows.get(flag[0]) === rowOf(flag));
    for (const [name] of shared) rows.delete(name);
    notes.push(`These flags are the same as for ${owner}: ${shared.map(([name]) => `\`--${name}\``).join(', ')}.`);
  }
  const table = ['| flag | default | meaning |', '| --- | --- | --- |', ...rows.values()].join('\n');
  return [`## ${title}`, ...notes, table].join('\n\n');
}

it('the page of all flags says what --help says', async () => {
  const sections = Object.entries<FlagTable>({ ...flagSections, ...subCommands }).map(section);
  const page = `${[introduction, ...sections].join('\n\n')}\n`;
  await expect(page).toMatchFileSnapshot(fileURLToPath(new URL('../../../../docs/flags.md', import.meta.url)));
});

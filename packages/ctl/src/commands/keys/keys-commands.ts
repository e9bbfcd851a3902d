import { boolFlag, intFlag, stringFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';
import { allowStallFlag } from '../usage/usage-command.ts';

/** Our own commands for people who look after keys. etcd's tools do not have them. */
export const keysCommands: readonly CommandSpec[] = [
  {
    name: 'edit',
    parameters: '<key>',
    short: 'Opens the value of a key in $EDITOR, and writes it back if nobody else has changed it meanwhile',
    flags: [boolFlag('yes', 'Create a key that does not exist without asking')],
    completes: ['keys'],
    formats: ['simple'],
    load: async () => (await import('./edit.ts')).edit,
  },
  {
    name: 'history',
    parameters: '<key>',
    short: 'Shows the changes of a key that have not been compacted, or restores one of its values',
    flags: [
      intFlag('limit', 0, 'Show only this many of the latest changes'),
      boolFlag('diff', 'Show how each value differs from the one before'),
      intFlag('restore', 0, 'Write the value that the key had at this revision'),
      boolFlag('without-leases', 'With --restore: also if the lease has ended, as a key without a lease'),
      allowStallFlag,
    ],
    completes: ['keys'],
    formats: ['fields', 'json', 'simple', 'yaml'],
    load: async () => (await import('./history.ts')).history,
  },
  {
    name: 'import',
    parameters: '<file>',
    short:
      'Writes the keys in a file, as printed by `get` with -w yaml, json, jsonl or csv, or exported by the console',
    long: [
      'Writes the keys in a file that differ from those in the cluster. Other keys stay as they are. For example:',
      '',
      '$ get --prefix config/ -w yaml > config.yaml',
      '$ import config.yaml --dry-run',
      '$ get --prefix staging/ -w yaml | sed s,staging/,production/, | import -',
      '$ get --prefix config/ --rev 100 -w yaml | import -     as they were at revision 100',
    ].join('\n'),
    flags: [
      boolFlag('dry-run', 'Show the keys that would be written, and write nothing'),
      boolFlag('without-leases', 'Also write keys whose lease has ended, as keys without a lease'),
      stringFlag('encoding', '', 'How the file writes keys and values, unless it says so itself: text or base64'),
    ],
    formats: ['simple'],
    load: async () => (await import('./import-keys.ts')).importKeys,
  },
  {
    name: 'tree',
    parameters: '[prefix]',
    short: 'Shows keys as a tree',
    flags: [
      intFlag('depth', 0, 'Show only this many levels, and how many keys are below (default: all levels)'),
      stringFlag('separator', '/', 'What separates the levels in a key'),
      allowStallFlag,
    ],
    completes: ['keys'],
    formats: ['simple'],
    load: async () => (await import('./tree.ts')).tree,
  },
];

/** `del` with a flag to try it first. */
export function delWithDryRun(del: CommandSpec): CommandSpec {
  return {
    ...del,
    flags: [...(del.flags ?? []), boolFlag('dry-run', 'show the keys that would be deleted, and delete nothing')],
    load: async () => {
      const [whole, dryRun] = await Promise.all([del.load?.(), import('./del-dry-run.ts')]);
      return async (context) => {
        const work = context.flags.bool('dry-run') ? dryRun.delDryRun : whole;
        return (await work?.(context)) ?? undefined;
      };
    },
  };
}

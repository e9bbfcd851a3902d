import { boolFlag, intFlag, stringFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

/** `diff`: our own command. etcd's tools have nothing like it. */
export const diffCommand: CommandSpec = {
  name: 'diff',
  parameters: '<prefix> [other prefix]',
  short: 'Compares keys with those below another prefix, at another revision, in another cluster or in a file',
  long: [
    'Compares the keys below a prefix, line by line. The name of a key or of a folder selects nothing besides. For example:',
    '',
    '$ diff staging/ production/',
    '$ diff config/ --rev 100                 what has changed since revision 100',
    '$ diff config/ --to-cluster staging      with a cluster from `cluster list`',
    '$ diff config/ --to-file config.yaml     with what `get --prefix config/ -w yaml` printed',
  ].join('\n'),
  flags: [
    intFlag('rev', 0, 'Revision of the keys (default: the latest)'),
    intFlag('to-rev', 0, 'Revision of the keys to compare with (default: the latest)'),
    stringFlag('to-cluster', '', 'Saved cluster to compare with', { completes: 'clusters' }),
    stringFlag('to-file', '', 'File to compare with, as `import` reads it'),
    stringFlag('encoding', '', 'How the file writes keys and values, unless it says so itself: text or base64'),
    boolFlag('keys-only', 'Show only which keys differ'),
    boolFlag('exit-code', 'End with status 1 if anything differs, or cannot be read'),
  ],
  completes: ['keys', 'keys'],
  formats: ['simple'],
  load: async () => (await import('./diff.ts')).diff,
};

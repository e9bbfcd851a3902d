import { boolFlag, durationFlag, stringFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

export const shadowCommand: CommandSpec = {
  name: 'shadow',
  short: "Applies a running etcd's log as Quorate would, and compares the results",
  long: [
    'Runs on the machine of an etcd member, until it is interrupted or finds a difference. It takes a snapshot, follows',
    "the member's log, and only reads the member's files. With authentication, it needs the role root.",
    'The exit status is 1 after a difference or an unsafe write, otherwise 2 if it gave up or covered less than 99 %, otherwise 0.',
    'Wrong flags give 128. The last comparison waits for a leader and for a compaction: up to 20 minutes after',
    '--duration, and one minute after a signal.',
    '',
  ].join('\n'),
  flags: [
    stringFlag('data-dir', '', "the member's data directory", { required: true }),
    stringFlag('wal-dir', '', "the member's --wal-dir, if it has one"),
    stringFlag('scratch-dir', 'quorate-shadow', 'private folder for a copy of the database, best on another disk'),
    boolFlag('keep', 'do not remove that folder at the end; the next run then continues the counts'),
    durationFlag('interval', 3_600_000, 'time between two comparisons of the whole database file'),
    durationFlag('duration', 0, 'end after this time'),
    stringFlag('memory-limit', '1GiB', 'give up if this command needs more memory'),
    stringFlag('disk-limit', '16GiB', 'give up if the copy grows larger'),
    stringFlag('listen-metrics', '', 'serve Prometheus metrics at this host:port'),
  ],
  formats: ['json', 'simple', 'yaml'],
  load: async () => (await import('./shadow.ts')).shadow,
};

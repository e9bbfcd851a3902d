import { stringFlag, stringsFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

export const doctorCommand: CommandSpec = {
  name: 'doctor',
  short: 'Checks every member, and says how to fix what is wrong',
  long: [
    'Runs the checks of the web console: quorum, alarms, space, certificates, backups, lag, disks and versions.',
    'The exit status is 1 if something is wrong, otherwise 2 if a check could not run, otherwise 0.',
    '',
  ].join('\n'),
  flags: [
    stringFlag(
      'bundle',
      '',
      'also write the findings and the status, metrics, settings and recent log of every member to this .tar.gz file, without values and secrets',
    ),
    stringsFlag('metrics-endpoints', [], 'where members that run etcd serve /metrics, if not at their client URLs'),
  ],
  formats: ['json', 'simple', 'yaml'],
  load: async () => (await import('./doctor.ts')).doctor,
};

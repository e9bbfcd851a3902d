import { stringFlag, stringsFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

export const doctorCommand: CommandSpec = {
  name: 'doctor',
  short: 'Checks every member, and says how to fix what is wrong',
  long: [
    'Says which member can be stopped now, and runs the checks of the web console: quorum, links, disks, space,',
    'alarms, certificates, backups and versions.',
    'If only some members run etcd, it compares their keys, for which each member in turn reads its database.',
    'The exit status is 1 if something is wrong, otherwise 2 if a check could not run, otherwise 0.',
    '',
  ].join('\n'),
  flags: [
    stringFlag(
      'bundle',
      '',
      'also write the findings and the status, metrics, settings and recent log of every member to this .tar.gz file, without values and secrets',
    ),
    stringFlag(
      'can-stop',
      '',
      'only say whether the others go on serving if the member with this name or id stops now, and it can return: exit status 0 for yes, 1 for no, 2 if not known, 3 if only its return would fail, 128 if the credentials are refused',
    ),
    stringsFlag('metrics-endpoints', [], 'where members that run etcd serve /metrics, if not at their client URLs'),
  ],
  formats: ['json', 'simple', 'yaml'],
  load: async () => (await import('./doctor.ts')).doctor,
};

import { type Condition, instance } from './condition.ts';

/** What a running member survives, and a start does not. The cases are the steps of a member's own check. */
export const ofRestarts = {
  'cannot-restart': {
    evidence:
      'A member finds that its configuration, certificates, keys or files have become unusable, or that new connections to a peer fail.',
    consequence: 'It runs on what it opened earlier, and would not return after a restart.',
    advice: 'Do not stop it. Repair what its log names, which needs no restart.',
    cases: {
      configuration:
        'Correct the configuration file before you stop the member. If the cause is a flag, correct its unit or manifest and then restart it, because it cannot see those.',
      certificates:
        'Give it a valid certificate for its own addresses, with the key that belongs to it and the CA of the others. Members reload the files without a restart.',
      keys: 'Put the key file back or repair its file system, and let the user that runs the member read it.',
      directories:
        'It also exits at its next snapshot, so stop no other member. Give the directory back to the user that runs it (chown -R), let that user write to it (chmod), or make its disk writable.',
      files:
        'Put the files where the configuration expects them, and give them to the user that runs the member (chown -R).',
      addresses: 'Give the machine its address back, free the port, or correct the URLs that the member listens on.',
      peers:
        "Give each member a valid peer certificate for its own addresses, from a CA that all of them trust: they reload the files without a restart. If the certificates are right, check the peers' names in DNS, and let new connections through the firewall.",
    },
    alerts: [
      {
        name: 'QuorateCannotRestart',
        expr: 'quorate_start_problems{check!="directories"} > 0',
        for: '5m',
        severity: 'warning',
        summary: `${instance} would not return after a restart: check its {{ $labels.check }}`,
      },
      {
        name: 'QuorateDirectoryUnwritable',
        expr: 'quorate_start_problems{check="directories"} > 0',
        for: '1m',
        severity: 'critical',
        summary: `${instance} cannot create files, and exits at its next snapshot`,
      },
    ],
  },
} as const satisfies Record<string, Condition>;

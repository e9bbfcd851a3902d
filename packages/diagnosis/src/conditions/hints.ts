import { ofResources } from './of-resources.ts';
import { suspendedFeatures } from './suspended-features.ts';

/** Advice that belongs to no condition, because nothing is wrong or a check could not run. */
export const hints = {
  'log-in': 'Log in as a user with the role root.',
  'token-keys':
    'A member accepts only tokens that were signed with its own key. Give all members the same --auth-token and the same key files, restart them one at a time, and check their clocks.',
  'given-token':
    'The token of --auth-jwt-token has expired, or this member has another key than its issuer. Get a new one, and give all members the same keys in --auth-token.',
  'ask-there': 'Ask on the machine of {member}, which shows whether it runs.',
  'odd-voters': 'Use an odd number.',
  'faster-disks': ofResources['disk-slow'].advice,
  defragment: 'Defragment it to free them.',
  'close-way-back': 'To close it for good, restart every member with hold-cluster-version=false.',
  'give-up-way-back': 'To give up the way back to that etcd, restart every member with hold-cluster-version=false.',
  'old-backups': 'The list says how to remove them.',
  'unseen-certificates': 'Check them yourself.',
  'set-aside':
    'Once the cluster is healthy, delete member.damaged-* in its data directory, and the old logs beside its --wal-dir if it has one.',
  ...suspendedFeatures,
} as const satisfies Record<string, string>;

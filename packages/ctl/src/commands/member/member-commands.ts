import { boolFlag, stringFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

/** Commands for the cluster's members. */
export const memberCommands: readonly CommandSpec[] = [
  {
    name: 'member',
    parameters: '<subcommand>',
    short: 'Membership related commands',
    subcommands: [
      {
        name: 'add',
        parameters: '<memberName> [options]',
        short: 'Adds a member into the cluster',
        flags: [
          boolFlag('learner', 'indicates if the new member is raft learner'),
          stringFlag('peer-urls', '', 'comma separated peer URLs for the new member.'),
        ],
        load: async () => (await import('./member-add.ts')).memberAdd,
      },
      {
        name: 'remove',
        parameters: '<memberID>',
        completes: ['members'],
        short: 'Removes a member from the cluster',
        load: async () => (await import('./member-change.ts')).memberRemove,
      },
      {
        name: 'update',
        parameters: '<memberID> [options]',
        completes: ['members'],
        short: 'Updates a member in the cluster',
        flags: [stringFlag('peer-urls', '', 'comma separated peer URLs for the updated member.')],
        load: async () => (await import('./member-change.ts')).memberUpdate,
      },
      {
        name: 'promote',
        parameters: '<memberID>',
        completes: ['members'],
        short: 'Promotes a non-voting member in the cluster',
        long: 'Promotes a non-voting learner member to a voting one in the cluster.\n',
        load: async () => (await import('./member-change.ts')).memberPromote,
      },
      {
        name: 'list',
        short: 'Lists all members in the cluster',
        long: [
          'When --write-out is set to simple, this command prints out comma-separated member lists for each endpoint.',
          'The items in the lists are ID, Status, Name, Peer Addrs, Client Addrs, Is Learner.',
          '',
        ].join('\n'),
        flags: [stringFlag('consistency', 'l', 'Linearizable(l) or Serializable(s)', { choices: ['l', 's'] })],
        formats: ['fields', 'json', 'protobuf', 'simple', 'table', 'yaml'],
        load: async () => (await import('./member-list.ts')).memberList,
      },
    ],
  },
  {
    name: 'move-leader',
    parameters: '<transferee-member-id>',
    completes: ['members'],
    short: 'Transfers leadership to another etcd cluster member.',
    load: async () => (await import('./move-leader.ts')).moveLeader,
  },
];

/** `member` with what etcdctl does not have. */
export function memberWithReplace(member: CommandSpec): CommandSpec {
  const promote = boolFlag('promote', 'let the learner promote itself once it has kept up with the leader for 10s');
  const replace: CommandSpec = {
    name: 'replace',
    parameters: '<member> [options]',
    completes: ['members'],
    short: 'Replaces a member that has lost its data',
    long: [
      'Removes a member that is not running, and adds a learner in its place. Start that with the same flags and an',
      'empty data directory: it catches up and promotes itself. If the command is interrupted, run it again.',
      '',
    ].join('\n'),
    flags: [stringFlag('peer-urls', '', 'comma separated peer URLs, if they change or the member was removed already')],
    load: async () => (await import('./member-replace.ts')).memberReplace,
  };
  const subcommands = (member.subcommands ?? []).map((command) =>
    command.name === 'add' ? { ...command, flags: [...(command.flags ?? []), promote] } : command,
  );
  return { ...member, subcommands: [...subcommands, replace].map(withNameOrId) };
}

/** Says that a command takes a name too, if it takes a member. The help of `etcdctl` stays that of etcd. */
export function withNameOrId(command: CommandSpec): CommandSpec {
  const { completes, parameters = '', short, long = `${short.replace(/\.$/, '')}.\n` } = command;
  if (completes?.[0] !== 'members') return command;
  return {
    ...command,
    parameters: parameters.replace(/<.*>/, '<member>'),
    long: `${long}Give the member's name or its ID.\n`,
  };
}

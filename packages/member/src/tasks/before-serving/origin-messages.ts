import { adviceOf } from '@quorate/diagnosis/conditions';
import { shellCommand } from '@quorate/go-text';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { dataDiffers, describeOrigin } from '../../boot/origin.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Yielding } from './origin-rule.ts';
import { type FoundRival, restoredApart } from './origin-survey.ts';

/** What the commands in a message need to know of the member. */
export interface Whereabouts {
  readonly name: string;
  readonly dataDirectory: string;
  readonly walDirectory?: string | undefined;
}

/** Says what a member that stops has found, and gives the command for each way out. */
export function yieldingText(reason: Yielding, member: Replica, where: Whereabouts, rival?: FoundRival): string {
  const { name, dataDirectory: directory } = where;
  const others = rival?.view.members.filter(({ id }) => id !== member.id) ?? [];
  const listed = others.map((each) => `${each.name || hexId(each.id)} (${each.peerUrls.join(',')})`).join(' and ');
  const cluster = `a cluster with ${listed || 'a leader that has more entries'}`;
  const { origin } = member.gate;
  if (reason === 'empty' || reason === 'old-copy') {
    const files = reason === 'empty' ? 'without data' : 'on an old copy';
    const found = `this member has founded a second cluster with the id ${hexId(member.clusterId)}: it started ${files} in ${directory}, but is a member of ${cluster}`;
    if (reason === 'empty' && member.gate.own.isBlank) {
      return `${found}. ${adviceOf({ key: 'two-clusters/blank', name, directory })}`;
    }
    return `${found}. ${adviceOf({ key: 'two-clusters/founder', member: 'this member', id: name })}`;
  }
  const theirs = rival?.shown ?? {};
  // etcd shows no origin, but its history may have given it away.
  const isRestoredApart =
    (origin.kind === 'restored' && dataDiffers(origin, theirs) && theirs.kind === 'restored') ||
    (rival !== undefined && member.gate.verdicts.get(rival.id)?.startsWith(restoredApart));
  const problem = isRestoredApart ? restoredApart : 'another cluster has this place';
  const found =
    `${problem}, so this member does not serve. Its own cluster ${describeOrigin(origin)}. At ${rival?.urls} runs ` +
    `${cluster}, which ${describeOrigin(theirs)}. The data in ${directory} is unchanged`;
  const join = { key: rival?.listsMember ? 'two-clusters/join' : 'two-clusters/add', name, directory } as const;
  const again = { key: 'two-clusters/restore-all', command: restoreCommand(where) } as const;
  return `${found}. ${adviceOf(join, reason === 'taken' && origin.kind === 'restored' ? again : 'two-clusters/keep-own')}`;
}

/** For a restore of one member whose flags name others. */
export function aloneText(named: readonly (readonly string[])[], where: Whereabouts): string {
  const found = `${where.dataDirectory} was restored as a cluster of one, but --initial-cluster also names ${named.join(' and ')}`;
  return `${found}, so each would serve apart. ${adviceOf({ key: 'two-clusters/restored-alone', command: restoreCommand(where) })}`;
}

/** For the only member, if its files show that they lack writes. */
export function shortCopyText({ dataDirectory }: Whereabouts): string {
  const found = `${dataDirectory} is a copy that lacks later writes of this member, whose revisions it would give out again`;
  return `${found}. ${adviceOf('two-clusters/short-copy')}`;
}

/** For a member that has the name and the address of one member, and the files of another. */
export function othersFilesText(owner: ClusterMember, isRestored: boolean, where: Whereabouts): string {
  const { name, dataDirectory: directory } = where;
  const found = `${directory} has the files of ${owner.name || hexId(owner.id)}, but this member has the name and the peer URL of ${name}`;
  const advice = isRestored
    ? adviceOf({ key: 'two-clusters/restored-for-other', command: restoreCommand(where) })
    : adviceOf({ key: 'two-clusters/others-files', name, directory });
  return `${found}. ${advice}`;
}

/** The flags with which a restore takes the place of the member's files. */
export function placeFlags({ name, dataDirectory, walDirectory }: Whereabouts): string[] {
  return ['--member', name, '--data-dir', dataDirectory, ...(walDirectory ? ['--wal-dir', walDirectory] : [])];
}

function restoreCommand(where: Whereabouts): string {
  return shellCommand('quoratectl', 'snapshot', 'restore', 'FILE', ...placeFlags(where));
}

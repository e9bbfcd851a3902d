import { adviceOf } from '@quorate/diagnosis/conditions';
import { shellCommand } from '@quorate/go-text';
import { type Clock, type Logger, pause } from '@quorate/ports';
import type { InitialCluster } from '../../boot/join/joiner.ts';
import type { Replica } from '../../replica/replica.ts';
import { FatalMemberError } from '../../state/member-error.ts';
import type { BackupSettings, MemberBackups } from '../member-backups.ts';
import { placeFlags, type Whereabouts } from './origin-messages.ts';

/** How long a founder waits for the listing before it starts, in milliseconds. */
const listingMsMax = 3000;

export interface OwnBackupsOptions {
  readonly member: Replica;
  readonly settings: Whereabouts & {
    readonly initialCluster: InitialCluster;
    readonly backup?: BackupSettings | undefined;
  };
  readonly backups: Pick<MemberBackups, 'newestRevision'>;
  readonly clock: Clock;
  readonly log: { named(caller: string): Logger };
}

/**
 * Keeps a member without data from founding a cluster whose backups show that it has had some. The only member stops.
 * One of several may still join the others, because the backups may be theirs. A target that does not respond shows
 * nothing. Call it before the member starts.
 */
export async function requireNoOwnBackups({ member, settings, backups, clock, log }: OwnBackupsOptions): Promise<void> {
  const { gate } = member;
  const { backup, initialCluster } = settings;
  if (!backup || !gate.isFresh || gate.origin.kind !== 'empty') return;
  const key = backup.keyFile ? ['--key-file', backup.keyFile] : [];
  const command = shellCommand('quoratectl', 'backup', 'restore', '--from', backup.to, ...key, ...placeFlags(settings));
  const check = async () => {
    const revision = await backups.newestRevision().catch(() => 0);
    if (revision <= 1 || !gate.own.isBlank) return undefined;
    const found = `there is no data in ${settings.dataDirectory}, but ${backup.to} has backups of this cluster up to revision ${revision}`;
    const advice = adviceOf({ key: 'two-clusters/backups', command });
    if (initialCluster.members.size === 1) return new FatalMemberError(`${found}. ${advice}`);
    gate.foundingRefusal = `${found}. ${advice}`;
    const logger = log.named('before-serving/own-backups.ts');
    logger.warn('this member founds no cluster, and waits for one that has the data', {
      error: found,
      'what-to-do': advice,
    });
    return undefined;
  };
  const checked = check();
  const error = await Promise.race([checked, pause(clock, listingMsMax)]);
  if (error) throw error;
  void checked.then(async (late) => {
    if (!late) return;
    // By now it has elected itself, so the next start would not look again.
    const yielded = `${late.message} To begin empty, also move ${settings.dataDirectory}/member aside.`;
    await member.databaseNotes.note({ yielded }).catch(() => {});
    member.lifecycle.fail(new FatalMemberError(yielded));
  });
}

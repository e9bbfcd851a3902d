import type { MemberEnd } from '@quorate/member';
import { type Machine, runMember } from '@quorate/member/internal';
import { freeBytesIn, NodeClock, NodeDisk, NodeRandom } from '@quorate/node-ports';
import type { Disk, Failpoints } from '@quorate/ports';
import { openBackupStorage } from '../backup/open-backup-storage.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { memberMemoryBytes } from '../process/process-memory.ts';
import type { RunningServer } from '../process/serve-until-signal.ts';
import { MountEvidence } from '../replacement/mount-evidence.ts';
import { memberSettings } from './member-settings.ts';
import { openNetwork } from './open-network.ts';

/**
 * Exit status after the disk failed or an invariant was violated. Service managers should not simply restart the
 * process.
 */
const endedStatus = 1;

/** This file's name in the log. */
const caller = 'compose/start-member.ts';

/** The environment of a member that does not have its own process. */
export interface MemberHost {
  /** The disk for its files; the machine's disk by default. */
  readonly disk?: Disk;
  /** For fault tests; see packages/failpoints/failpoints.md. */
  readonly failpoints?: Failpoints | undefined;
  /** Called when the member cannot continue or was removed. By default, the process ends. */
  readonly onEnd?: (end: MemberEnd) => void;
}

/**
 * Runs a member on this machine, as configured. Resolves as soon as the member can be stopped, even if it is still
 * waiting for a quorum.
 */
export async function serveMember(
  config: ServerConfig,
  log: RootLogger,
  host: MemberHost = {},
): Promise<RunningServer> {
  const { disk = new NodeDisk(), failpoints } = host;
  const clock = new NodeClock();
  let backupStorage: ReturnType<typeof openBackupStorage> | undefined;
  const machine: Machine = {
    clock,
    random: new NodeRandom(),
    disk,
    log,
    hooks: failpoints ? { failpoints } : {},
    memoryBytes: memberMemoryBytes(config.memoryLimitBytes, log.named('process/process-memory.ts')),
    mounts: new MountEvidence(config.trustMounts === true),
    freeBytes: freeBytesIn,
    openBackupStorage(settings) {
      // A folder that hangs holds one thread for each target, and a member starts again after each repair.
      backupStorage ??= openBackupStorage(settings, config.dataDir, log);
      return backupStorage;
    },
    openNetwork: (sharing) => openNetwork(config, { clock, disk, sharing, log, failpoints }),
  };
  return runMember(await memberSettings(config, log), machine, (end, server) =>
    host.onEnd ? host.onEnd(end) : endProcess(server, end, log),
  );
}

/** Logs why the member ended, and ends the process. After a failure, the files are left as they are. */
function endProcess(server: RunningServer, end: MemberEnd, log: RootLogger): void {
  if (end.kind === 'removed') {
    log.named(caller).warn('the member has been permanently removed from the cluster; stopping', {
      'what-to-do':
        'to let it join again, run "member add", then start it with an empty data directory and --initial-cluster-state=existing',
    });
    void server.stop().finally(() => process.exit(0));
    return;
  }
  log.fatal(caller, 'the member stopped because of an error', {
    error: end.error instanceof Error ? end.error.message : String(end.error),
    stacktrace: end.error instanceof Error ? end.error.stack : undefined,
  });
  process.exit(endedStatus);
}

import type { MemberEnd } from '@quorate/member';
import { type Machine, runMember } from '@quorate/member';
import { NodeClock, NodeRandom } from '@quorate/node-ports';
import { freeBytesIn, MemberDisk } from '@quorate/node-ports/process';
import type { Disk, Failpoints } from '@quorate/ports';
import type { ConfigFile } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { memberMemory } from '../process/process-memory.ts';
import type { RunningServer } from '../process/serve-until-signal.ts';
import { MountEvidence } from '../replacement/mount-evidence.ts';
import { startSteps } from '../start-check/start-steps.ts';
import { memberSettings } from './member-settings.ts';
import { openNetwork } from './open-network.ts';

/** What differs between the program and a host that embeds a member. */
export interface MemberHost {
  /** Called when the member has stopped because it cannot continue or was removed. */
  readonly onEnd: (end: MemberEnd) => void;
  /** Whether the process has other work, whose memory is not the member's. */
  readonly isEmbedded?: boolean;
  /** Keeps the files in memory, and not on the machine's disk. */
  readonly memoryDisk?: Disk | undefined;
  /** For fault tests; see apps/server/failpoints.md. */
  readonly failpoints?: Failpoints | undefined;
  readonly configFile?: ConfigFile | undefined;
  /** Cancels the start. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs a member on this machine, as configured. Resolves as soon as the member can be stopped, even if it is still
 * waiting for a quorum.
 */
export async function serveMember(config: ServerConfig, log: RootLogger, host: MemberHost): Promise<RunningServer> {
  startSteps.permissions.take(host.memoryDisk !== undefined);
  if (host.memoryDisk !== undefined) return serveOn(host.memoryDisk, config, log, host);
  const disk = new MemberDisk((error) => {
    log
      .named('compose/start-member.ts')
      .warn('the WAL has no thread of its own, so other work may delay it', { error });
  });
  const onEnd = (end: MemberEnd) => {
    host.onEnd(end);
    void disk.close();
  };
  try {
    const server = await serveOn(disk, config, log, { ...host, onEnd });
    return { ...server, stop: () => server.stop().finally(() => disk.close()) };
  } catch (error) {
    await disk.close();
    throw error;
  }
}

async function serveOn(disk: Disk, config: ServerConfig, log: RootLogger, host: MemberHost): Promise<RunningServer> {
  const { failpoints } = host;
  const clock = new NodeClock();
  const readMemory = memberMemory(config.memoryLimitBytes, log.named('process/process-memory.ts'));
  let backupStorage: ReturnType<typeof startSteps.backups.take> | undefined;
  const machine: Machine = {
    clock,
    random: new NodeRandom(),
    disk,
    log,
    hooks: failpoints ? { failpoints } : {},
    get memoryBytes() {
      return readMemory();
    },
    mounts: new MountEvidence(config.trustMounts === true),
    freeBytes: freeBytesIn,
    openBackupStorage(settings) {
      // A folder that hangs holds one thread for each target, and a member starts again after each repair.
      backupStorage ??= startSteps.backups.take(settings, config.dataDir, log);
      return backupStorage;
    },
    openNetwork: (sharing) => openNetwork(config, { ...host, clock, disk, sharing, readMemory, log }),
  };
  return runMember(await memberSettings(config, log), machine, host.onEnd, host.signal);
}

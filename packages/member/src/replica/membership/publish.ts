import { pause } from '@quorate/ports';
import { ClusterMemberAttrSetRequest, MemberAttributes } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { MemberError } from '../../state/member-error.ts';
import type { MemberOptions } from '../member-options.ts';

/**
 * Pause after a failed attempt, in milliseconds. Some attempts fail immediately, for example while log entries are
 * still being applied, and the member can only apply them during the pause.
 */
const retryMs = 100;

export interface PublishOptions extends Pick<MemberOptions, 'clock' | 'name' | 'clientUrls' | 'logger' | 'failpoints'> {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly isStopped: () => boolean;
  /** Awaited before each attempt. */
  readonly prepare: () => Promise<void>;
  /** Resolves when the member next installs a leader's database. */
  readonly nextInstall: () => Promise<void>;
  readonly propose: (request: ClusterMemberAttrSetRequest, raw: Uint8Array) => Promise<unknown>;
}

/** Publishes a member's name and client URLs through the log. Resolves with false if the member stops first. */
export async function publish(options: PublishOptions): Promise<boolean> {
  const { clock, memberId, clusterId, name, clientUrls, logger, failpoints, isStopped, propose } = options;
  const memberAttributes = MemberAttributes.create({ name, clientUrls: [...clientUrls] });
  const request = ClusterMemberAttrSetRequest.create({ memberId, memberAttributes });
  while (!isStopped()) {
    try {
      await failpoints?.hit('beforePublishing');
      await options.prepare();
      const applied = propose(request, ClusterMemberAttrSetRequest.encode(request)).then(() => true);
      // If the database includes the entry, this member never applies it, and would wait for the timeout.
      if (!(await Promise.race([applied, options.nextInstall()]))) continue;
      logger.info('published local member to cluster through raft', {
        'local-member-id': hexId(memberId),
        'cluster-id': hexId(clusterId),
      });
      return true;
    } catch (error) {
      if (isStopped()) break;
      // No client is served yet, so this only means that committed entries are still being applied.
      const isCatchingUp = error instanceof MemberError && error.code === 'too-many-requests';
      if (!isCatchingUp)
        logger.warn('failed to publish local member to cluster through raft', { error: String(error) });
      await pause(clock, retryMs);
    }
  }
  return false;
}

import { RepeatedWarning } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { hasRun } from '../../state/cluster/successor.ts';
import type { MemberOptions } from '../member-options.ts';

export interface PeerViewsOptions extends Pick<MemberOptions, 'clock' | 'logger'> {
  readonly membersOf: (id: bigint) => Promise<readonly ClusterMember[]>;
  readonly onResponse: () => void;
}

/** The members that the peers in an election list. */
export class PeerViews {
  /** The members that any response has listed, with whether one has seen them run. */
  readonly haveRun = new Map<bigint, boolean>();
  readonly #options: PeerViewsOptions;
  /** Undefined while a peer is being asked. */
  readonly #views = new Map<bigint, readonly ClusterMember[] | undefined>();
  readonly #warning: RepeatedWarning;

  constructor(options: PeerViewsOptions) {
    const { clock, logger } = options;
    const message = 'this member does not vote until a peer has told it who the members are';
    this.#options = options;
    this.#warning = new RepeatedWarning(
      (_, fields) => logger.warn(message, fields),
      () => clock.monotonicMs(),
    );
  }

  of(peerId: bigint): readonly ClusterMember[] | undefined {
    return this.#views.get(peerId);
  }

  /** Asks a peer, and some others with it, unless it has responded or is being asked. */
  async ask(peerId: bigint, otherIds: readonly bigint[]): Promise<void> {
    if (this.#views.has(peerId)) return;
    this.#views.set(peerId, undefined);
    const responses = await Promise.allSettled([...new Set([peerId, ...otherIds])].map(this.#options.membersOf));
    for (const member of responses.flatMap((response) => (response.status === 'fulfilled' ? response.value : []))) {
      this.haveRun.set(member.id, this.haveRun.get(member.id) || hasRun(member));
    }
    const [first] = responses;
    if (first?.status === 'fulfilled') {
      this.#views.set(peerId, first.value);
      this.#options.onResponse();
    } else {
      this.#views.delete(peerId);
      this.#warning.add({ 'remote-peer-id': hexId(peerId), error: String(first?.reason) });
    }
  }
}

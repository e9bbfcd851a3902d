import { hexId } from '@quorate/protocol';
import type { Member } from '../member.ts';
import { FatalMemberError } from '../member-error.ts';
import type { Peers } from './machine.ts';

/** Time for a caller to list its members, in milliseconds. */
const viewTimeoutMs = 2000;

export interface SecondClusterOptions {
  readonly member: Member;
  readonly peers: Pick<Peers, 'view'>;
  readonly dataDirectory: string;
  readonly onFound: (error: FatalMemberError) => void;
}

/**
 * Stops a member that has founded its cluster a second time. That happens when a member whose `--initial-cluster` names
 * only itself loses its disk: the same flags give the same ids. It shows when a member of the first cluster calls.
 *
 * Only a member that began without data and has never had another member can be stopped. So a removed member, and the
 * old members after a restore or `--force-new-cluster`, stop nobody.
 */
export class SecondCluster {
  readonly #options: SecondClusterOptions;
  #isBusy = false;

  constructor(options: SecondClusterOptions) {
    this.#options = options;
  }

  /** Rejects if the member was stopped before, unless the operator now chooses its data with `--force-new-cluster`. */
  async admit(isForced: boolean): Promise<void> {
    const { databaseNotes } = this.#options.member;
    const { firstCluster } = databaseNotes.notes;
    if (firstCluster !== undefined && !isForced) throw this.#error(firstCluster);
    if (isForced && (firstCluster || this.#mayBeSecond()))
      await databaseNotes.note({ firstCluster: undefined, isForced });
  }

  /** Call it when a sender that is no member here says that it belongs to this cluster. */
  calledBy(id: bigint, urls: readonly string[]): void {
    if (this.#isBusy || !this.#mayBeSecond()) return;
    this.#isBusy = true;
    // A real member calls again.
    void this.#examine(id, urls)
      .catch(() => false)
      .then((isFound) => {
        this.#isBusy = isFound;
      });
  }

  async #examine(callerId: bigint, urls: readonly string[]): Promise<boolean> {
    const { member, peers, onFound } = this.#options;
    const view = await peers.view(urls, viewTimeoutMs);
    if (view === 'founding' || view.clusterId !== member.clusterId) return false;
    if (![callerId, member.id].every((id) => view.members.some((listed) => listed.id === id))) return false;
    // After a restart, the entry that has added the caller may not be applied yet.
    await member.linearizableBarrier();
    if (!this.#mayBeSecond()) return false;
    const others = view.members.filter(({ id }) => id !== member.id);
    const firstCluster = others.map(({ id, peerUrls }) => `${hexId(id)} (${peerUrls.join(',')})`).join(' and ');
    await member.databaseNotes.note({ firstCluster }).finally(() => onFound(this.#error(firstCluster)));
    return true;
  }

  #mayBeSecond(): boolean {
    const { id, state, beganEmpty, databaseNotes } = this.#options.member;
    const ids = [...state.membership.list().map((member) => member.id), ...state.membership.removedIds()];
    return beganEmpty && !databaseNotes.notes.isForced && ids.every((other) => other === id);
  }

  #error(firstCluster: string): FatalMemberError {
    const { member, dataDirectory } = this.#options;
    return new FatalMemberError(
      `this member has founded a second cluster with the id ${hexId(member.clusterId)}: it started without data, but ` +
        `is a member of a cluster with ${firstCluster}. What was written here since is not in that cluster. Move ` +
        `${dataDirectory} away, remove the member ${hexId(member.id)} there, add it again, and start it with the flags ` +
        'that `member add` prints. To keep this cluster instead, start it once with --force-new-cluster',
    );
  }
}

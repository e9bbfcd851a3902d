import { hexId } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { Membership } from '../../state/cluster/membership.ts';
import { MemberError } from '../../state/member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import type { Leadership } from './leadership.ts';
import type { Successors } from './successors.ts';

/** Members to try in turn when leadership must go to anybody. Each failure holds up writes for an election timeout. */
const attemptsMax = 2;

export interface LeaderTransferOptions extends Pick<MemberOptions, 'logger' | 'electionMs'> {
  readonly memberId: bigint;
  readonly node: RawNode;
  readonly leadership: Leadership;
  readonly membership: Membership;
  readonly successors: Successors;
  readonly requestTimeoutMs: number;
  /** Called when the raft node has work to do. */
  readonly schedule: () => void;
}

/** Transfers leadership to another voter. */
export class LeaderTransfer {
  readonly #options: LeaderTransferOptions;
  #underWay = 0;
  #toAnybody: Promise<void> | undefined;

  constructor(options: LeaderTransferOptions) {
    this.#options = options;
  }

  get isUnderWay(): boolean {
    return this.#underWay > 0;
  }

  /** Resolves when the requested member leads. */
  async to(targetId: bigint): Promise<void> {
    const { leadership, membership, successors, requestTimeoutMs } = this.#options;
    if (!leadership.isLeader) throw new MemberError('not-leader');
    const target = membership.get(targetId);
    if (!target || target.isLearner || successors.isUnfit(targetId)) throw new MemberError('bad-leader-transferee');
    const isDone = await this.#transfer(
      targetId,
      'requested',
      requestTimeoutMs,
      () => leadership.leaderId === targetId,
    );
    if (!isDone) throw new MemberError('timeout-leader-transfer');
  }

  /** Gives a voter an election timeout to take over. Resolves with whether any other member leads by then. */
  attempt(targetId: bigint, reason: string): Promise<boolean> {
    const { leadership, electionMs } = this.#options;
    return this.#transfer(targetId, reason, electionMs, () => leadership.hasLeader && !leadership.isLeader);
  }

  /** Transfers leadership to the best successor that takes it. Does nothing if no other voter can take over. */
  toAnybody(reason: string): Promise<void> {
    this.#toAnybody ??= this.#tryInTurn(reason).finally(() => {
      this.#toAnybody = undefined;
    });
    return this.#toAnybody;
  }

  async #tryInTurn(reason: string): Promise<void> {
    const { leadership, successors } = this.#options;
    const tried = new Set<bigint>();
    while (leadership.isLeader && tried.size < attemptsMax) {
      const successor = successors.list().find(({ id }) => !tried.has(id));
      if (successor === undefined || (await this.attempt(successor.id, reason))) return;
      tried.add(successor.id);
    }
  }

  async #transfer(targetId: bigint, reason: string, withinMs: number, isOver: () => boolean): Promise<boolean> {
    const { memberId, node, leadership, logger, schedule } = this.#options;
    const local = { 'local-member-id': hexId(memberId) };
    logger.info('leadership transfer starting', { ...local, 'transferee-member-id': hexId(targetId), reason });
    node.transferLeader(targetId);
    schedule();
    this.#underWay++;
    const isDone = await leadership.until(isOver, withinMs);
    this.#underWay--;
    if (!isDone) return false;
    logger.info('leadership transfer finished', { ...local, 'new-leader-member-id': hexId(leadership.leaderId) });
    return true;
  }
}

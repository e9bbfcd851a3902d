import type { Member } from '@quorate/member';
import { requestTimeoutMsOf } from '@quorate/member/internal';
import type { RunningServer } from '../process/serve-until-signal.ts';
import type { ClientSide } from './client-side.ts';
import type { PeerSide } from './peer-side.ts';

/** Time for calls to finish if there has long been no leader, so that there is little to wait for. */
const leaderlessGraceMs = 1000;

/** Time for the last backup and for closing the files, in milliseconds. */
const lastStepsMs = 6000;

/** How long a stop may take: two attempts to hand over, the calls that are open, and the last steps. */
export function stopMsMaxOf(electionMs: number): number {
  return 2 * electionMs + requestTimeoutMsOf({ electionMs }) + lastStepsMs;
}

interface MemberServerOptions {
  readonly electionMs: number;
  readonly flush: () => Promise<void>;
  readonly release: () => Promise<void>;
}

/** A running member, and the way to stop it. */
export class MemberServer implements RunningServer {
  readonly ready: Promise<void>;
  readonly #member: Member;
  readonly #clients: ClientSide;
  readonly #peers: PeerSide;
  readonly #flush: () => Promise<void>;
  readonly #release: () => Promise<void>;
  /** Time for calls to finish: the request timeout, which outlasts a failover. */
  readonly #graceMs: number;
  #stopping: Promise<void> | undefined;

  constructor(
    member: Member,
    clients: ClientSide,
    peers: PeerSide,
    ready: Promise<void>,
    { electionMs, flush, release }: MemberServerOptions,
  ) {
    this.ready = ready;
    this.#member = member;
    this.#clients = clients;
    this.#peers = peers;
    this.#graceMs = requestTimeoutMsOf({ electionMs });
    this.#flush = flush;
    this.#release = release;
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    this.#clients.health.setServing(false);
    this.#member.declareUnfitToLead('the member stops');
    const graceMs = this.#member.leadership.leaderlessMs < this.#graceMs ? this.#graceMs : leaderlessGraceMs;
    // Leadership is transferred first, so that the cluster continues while this member finishes its clients' calls.
    await this.#member.handOver();
    await this.#clients.shutdown(graceMs);
    await this.#flush();
    try {
      await this.#member.stop();
    } finally {
      await this.#peers.close();
      await this.#release();
    }
  }
}

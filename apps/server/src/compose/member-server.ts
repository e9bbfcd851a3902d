import type { Member } from '@quorate/member';
import type { RunningServer } from '../process/serve-until-signal.ts';
import type { ClientSide } from './client-side.ts';
import type { PeerSide } from './peer-side.ts';

/** Time for calls to finish when the server stops, in milliseconds: the request timeout, which outlasts a failover. */
const shutdownGraceMs = 7000;

/** The same if there has been no leader for that long, so that there is little to wait for. */
const leaderlessGraceMs = 1000;

/** A running member, and the way to stop it. */
export class MemberServer implements RunningServer {
  readonly ready: Promise<void>;
  readonly #member: Member;
  readonly #clients: ClientSide;
  readonly #peers: PeerSide;
  readonly #flush: () => Promise<void>;
  readonly #release: () => Promise<void>;
  #stopping: Promise<void> | undefined;

  constructor(
    member: Member,
    clients: ClientSide,
    peers: PeerSide,
    ready: Promise<void>,
    { flush, release }: { readonly flush: () => Promise<void>; readonly release: () => Promise<void> },
  ) {
    this.ready = ready;
    this.#member = member;
    this.#clients = clients;
    this.#peers = peers;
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
    const graceMs = this.#member.leadership.leaderlessMs < shutdownGraceMs ? shutdownGraceMs : leaderlessGraceMs;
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

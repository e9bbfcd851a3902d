import type { MemberView } from '@quorate/grpc-server';
import { RangeResponse, ResponseHeader } from '@quorate/protocol';
import { cursor, fieldTag, readLength } from '@quorate/protocol/wire';

const headerTag = fieldTag(RangeResponse, 'header');

/** Returns the header at the start of every etcd answer; undefined for other messages. */
export function headerOf(response: Uint8Array): ResponseHeader | undefined {
  if (response[0] !== headerTag) return undefined;
  const length = readLength(response, 1, response.length);
  return ResponseHeader.decode(response, cursor.position, cursor.position + length);
}

/** Collects what the headers of responses say about the cluster. The proxy's own answers carry the latest values. */
export class ClusterView implements MemberView {
  readonly #leaderLost = new Set<() => void>();
  #header = ResponseHeader.create();
  /** No client can have seen a later revision through this proxy. */
  #revision = 0;

  get clusterId(): bigint {
    return this.#header.clusterId;
  }

  get memberId(): bigint {
    return this.#header.memberId;
  }

  raftTerm(): number {
    return this.#header.raftTerm;
  }

  revision(): number {
    return this.#revision;
  }

  /** Members without a leader report that themselves. */
  hasLeader(): boolean {
    return true;
  }

  isLearner(): boolean {
    return false;
  }

  isCapable(): boolean {
    return true;
  }

  onLeaderLost(listener: () => void): () => void {
    this.#leaderLost.add(listener);
    return () => this.#leaderLost.delete(listener);
  }

  /** Called when no reachable member knows a leader. */
  leaderLost(): void {
    for (const listener of this.#leaderLost) listener();
  }

  /** Called when the cluster was started empty or restored, and is at this revision. */
  rewind(revision: number): void {
    this.#revision = revision;
  }

  /** Records the header of a response. */
  learn(response: Uint8Array): void {
    const header = headerOf(response);
    if (header === undefined) return;
    this.#header = header;
    this.#revision = Math.max(this.#revision, header.revision);
  }
}

import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { PeerCertificate } from 'node:tls';
import { commonNameOf, type PacedSocket, verifiedCertificate } from '@quorate/grpc-server/listening';
import type { MemberState } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { PeerRequestError } from '../peer/listener/peer-requests.ts';

type NamedMember = Pick<ClusterMember, 'name' | 'peerUrls'>;

/** What has come from a member's peer URL. */
export interface MemberResponse {
  readonly certificate: PeerCertificate | undefined;
  readonly members: readonly NamedMember[];
}

export interface MemberProofOptions {
  /** Those in `--initial-cluster`, which may have newer addresses than the stored ones. */
  readonly named: readonly NamedMember[];
  readonly state: Pick<MemberState, 'auth' | 'membership'>;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  /** Whether the peer port may have accepted this certificate merely because it is a client's. */
  mayBeOfClient(certificate: X509Certificate): boolean;
  /** The common name that this member shows to its peers. */
  ownName(): string | undefined;
  ask(peerUrls: readonly string[]): Promise<MemberResponse>;
}

/** Not 403, which a peer takes for its removal. */
export const unauthorized = 401;

/** The shortest time between two rounds of asking the members, in milliseconds. */
const askMsMin = 500;

/** Tells members from clients at the peer port, where one authority may have signed the certificates of both. */
export class MemberProof {
  readonly #options: MemberProofOptions;
  /** Each connection has an object of its own. */
  readonly #proven = new WeakSet<X509Certificate>();
  /** By peer URLs. A member that lags learns from the lists who has joined since, and one of those may lead. */
  readonly #responses = new Map<string, MemberResponse>();
  #askedMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemberProofOptions) {
    this.#options = options;
  }

  /** Whether the certificate of a request shows that a member has sent it. */
  isOfMember(request: IncomingMessage): boolean {
    const certificate = certificateOf(request);
    if (certificate === undefined) return false;
    if (!this.#proven.has(certificate) && this.#proves(certificate)) this.#proven.add(certificate);
    return this.#proven.has(certificate);
  }

  /** Throws a `PeerRequestError` if users are on, and the request comes with a certificate that is only a client's. */
  requireNoClient(request: IncomingMessage): void {
    if (!certificateOf(request) || this.isOfMember(request)) return;
    // Also without users, so that nobody is refused when they are switched on.
    this.#askOthers();
    if (!this.#options.state.auth.isEnabled) return;
    throw new PeerRequestError(
      unauthorized,
      'authentication is on and clients have certificates of the same authority, so a peer must show the certificate ' +
        "of its peer URL, or one with a member's name; or list the allowed ones in --peer-cert-allowed-cn on all members",
    );
  }

  #proves(certificate: X509Certificate): boolean {
    const { mayBeOfClient, ownName } = this.#options;
    if (!mayBeOfClient(certificate)) return true;
    const shown = certificate.toLegacyObject();
    const name = commonNameOf(shown);
    if (name && (name === ownName() || this.#members().some((each) => each.name === name))) return true;
    // Its hosts alone prove nothing, because a user's program may run on a member's machine.
    return [...this.#responses.values()].some(
      (each) => each.certificate && holderOf(each.certificate) === holderOf(shown),
    );
  }

  #members(): NamedMember[] {
    const { state, named } = this.#options;
    return [...state.membership.list(), ...named, ...[...this.#responses.values()].flatMap(({ members }) => members)];
  }

  /** A peer that is refused tries again, so nothing waits for this. */
  #askOthers(): void {
    const { clock, ask } = this.#options;
    if (clock.monotonicMs() < this.#askedMs + askMsMin) return;
    this.#askedMs = clock.monotonicMs();
    const wanted = new Map(this.#members().map(({ peerUrls }) => [peerUrls.join(), peerUrls]));
    for (const urls of this.#responses.keys()) if (!wanted.has(urls)) this.#responses.delete(urls);
    for (const [urls, peerUrls] of wanted) {
      void ask(peerUrls).then(({ certificate = this.#responses.get(urls)?.certificate, members }) =>
        this.#responses.set(urls, { certificate, members }),
      );
    }
  }
}

/** What a renewal leaves as it is. */
function holderOf({ subject, subjectaltname }: PeerCertificate): string {
  return JSON.stringify([subject, subjectaltname]);
}

/** The certificate that the peer port has verified. */
export function certificateOf({ socket }: IncomingMessage): X509Certificate | undefined {
  return verifiedCertificate((socket as unknown as PacedSocket).socket);
}

import type { MemberState } from '@quorate/member';
import type { ConfigFile } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import type { Dialing } from './check-peers.ts';
import type { StartFiles } from './start-files.ts';

/** The member as it runs. */
export interface RunningMember {
  readonly config: ServerConfig;
  readonly configFile: ConfigFile | undefined;
  readonly isInMemory: boolean;
  readonly tls: Pick<MemberTls, 'peerDialer' | 'peerListener' | 'clientListener'>;
  readonly transport: HttpPeerTransport;
  readonly membership: Pick<MemberState['membership'], 'get'>;
  /** The address that connections to peers come from. */
  localAddressOf(config: ServerConfig): string | undefined;
}

/** One pass through the steps of a start that changes nothing. */
export interface Rehearsal {
  /** What the start would have. */
  readonly config: ServerConfig;
  readonly files: StartFiles;
  /** Undefined for `--check-config`, beside which a member may run or not. */
  readonly running?: RunningMember;
  /** The certificate that clients know already. */
  readonly firstClientCertificate?: string | undefined;
  /** Set by the step for TLS: the options for connections to peers, unless they are those in effect. */
  peerOptions?: Dialing['tls'];
}

import type { Certificate, MemberView } from './cluster-view.ts';

/** A way to the members, which are named by their ids in hexadecimal. */
export interface ClusterSource {
  /** Calls a method of the JSON gateway by its path below `/v3/`. Without an id, any member answers. */
  call<Answer>(path: string, request: object, memberId?: string): Promise<Answer>;
  /** Fetches a page such as `metrics`. */
  fetchText(path: string, memberId: string): Promise<string>;
  /** Turns a key into text that shows every byte. */
  keyText(key: Uint8Array): string;
  /** Waits, if time is not the real one. */
  pause?(ms: number): Promise<void>;
  /** The certificates that a member presents to connections. etcd has no other way to tell. */
  presentedCertificates?(member: MemberView): Promise<readonly Certificate[]>;
  /** Why the others would refuse the certificate at a member's peer URL, as far as that shows from outside. */
  peerCertificateProblem?(member: MemberView): Promise<string | undefined>;
  /** Whether a URL is an address of this machine at which nothing listens. */
  isVacant?(url: string): Promise<boolean>;
}

/** Whether a call failed because the member is an etcd, or an older Quorate. */
export function isUnknownMethod({ message }: Error): boolean {
  return /Unimplemented|unknown (service|method)|^404 |^Not Found/.test(message);
}

/**
 * Why a member that responds has refused a call, as the name of the hint that helps; undefined for any other failure.
 * Several of etcd's errors share a status code, so their fixed messages identify them, as in etcd's own client.
 */
export function refusalIn(message: string): 'log-in' | 'token-keys' | undefined {
  if (message.includes('invalid auth token')) return 'token-keys';
  return /permission denied|user name is empty/.test(message) ? 'log-in' : undefined;
}

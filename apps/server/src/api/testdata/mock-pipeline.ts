import { nobody } from '@quorate/member';
import type { Call } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { CallIdentity } from '../../auth/call-identity.ts';
import { Pipeline } from '../pipeline.ts';

export const pass = (): void => {};

export const call = { method: {}, header: () => undefined, peer: {} } as unknown as Call;

/** The real pipeline on a member that has only these parts. Authentication is off unless they say otherwise. */
export function mockPipeline({ state, ...parts }: { state?: object; [part: string]: unknown }): Pipeline {
  const member = {
    linearizableBarrier: async () => {},
    leadership: { hasLeader: false },
    authorization: {},
    agreement: { requireNotOutvoted: pass, requireUndisputed: pass, differingIn: { users: new Set() } },
    ...parts,
    state: { auth: { isEnabled: false, revision: 1 }, damage: { isOutvoted: false, onChange: pass }, ...state },
  };
  const identity = { of: () => nobody, atOnce: () => nobody, orUndefined: () => nobody };
  return new Pipeline(member as unknown as Member, identity as unknown as CallIdentity);
}

/** Parts of a member on which anonymous callers are refused once `enable` has been called. */
export function laterAuthentication() {
  const auth = { isEnabled: false, revision: 1, readableRanges: () => undefined };
  const refusal = new Error('user name is empty');
  const refuse = () => {
    throw refusal;
  };
  const permissions = {
    requireRead: refuse,
    requireIdentity: refuse,
    requireAdministrator: refuse,
    administratorError: () => (auth.isEnabled ? refusal : undefined),
  };
  return { auth, authorization: { permissions }, refusal, enable: () => void Object.assign(auth, { isEnabled: true }) };
}

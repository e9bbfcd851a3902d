import type { Member } from '@quorate/member';
import { type Caller, nobody, root } from '@quorate/member';

/** The administrator, with the member's current auth revision. While authentication is off, anyone may do anything. */
export function asRoot({ state: { auth } }: Member): Caller {
  return auth.isEnabled ? { name: root, revision: auth.revision } : nobody;
}

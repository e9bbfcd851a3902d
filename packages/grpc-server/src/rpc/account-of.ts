import { Account } from '@quorate/scheduler';
import type { Peer } from './call.ts';

/** The account that work on a call is charged to. Callers within the process may have none. */
export function accountOf({ peer }: { readonly peer: Peer }): Account {
  return peer.account ?? new Account();
}

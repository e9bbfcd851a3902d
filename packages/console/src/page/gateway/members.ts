import { signal } from '@preact/signals';
import { type CallOptions, call } from './call.ts';
import type { HeaderJson } from './key-value.ts';

export interface MemberJson {
  /** In decimal. */
  readonly ID?: string;
  readonly name?: string;
  readonly peerURLs?: readonly string[];
  readonly clientURLs?: readonly string[];
  readonly isLearner?: boolean;
}

export interface MemberList {
  /** Its `member_id` is the member that serves this page. */
  readonly header: HeaderJson;
  readonly members?: readonly MemberJson[];
}

/** The cluster's members when they were last listed; `undefined` until the first response. */
export const memberList = signal<MemberList | undefined>(undefined);

/** Lists the members. Rejects with a `GatewayError`. */
export async function listMembers(options: CallOptions): Promise<MemberList> {
  const list = await call<MemberList>('cluster/member/list', {}, options);
  memberList.value = list;
  return list;
}

import { type Entry, EntryType } from '@quorate/protocol';
import type { MemberList, PublishedAttributes } from '@quorate/snapshot/cluster';
import { unwrapRequest } from '../entry/request-envelope.ts';
import type { MemberState } from '../member-state.ts';
import { publishedWith } from './v2-request.ts';

/**
 * Corrects the names and client URLs in a database written by etcd 3.5. Its older releases (3.5.16 is one) keep what
 * members publish about themselves only in `.snap` files and in the log. `entries` lead from the `.snap` file that has
 * `listed` to the database.
 */
export function addPublished(state: MemberState, listed: MemberList | undefined, entries: readonly Entry[]): void {
  const { membership, clusterStore } = state;
  const isOld = clusterStore.storageVersion === undefined;
  const doubtful = membership.list().filter(({ clientUrls }) => isOld || clientUrls.length === 0);
  if (doubtful.length === 0) return;
  const published = new Map<bigint, PublishedAttributes>(listed?.members.map((member) => [member.id, member]));
  for (const entry of entries) {
    if (entry.type !== EntryType.EntryNormal || entry.data.length === 0) continue;
    const logged = unwrapRequest(entry.data);
    if (logged.kind === 'v2') {
      const { id, attributes } = publishedWith(logged.request) ?? {};
      if (id !== undefined && attributes) published.set(id, attributes);
    } else if (logged.kind === 'clusterMemberAttrSet') {
      const { memberId, memberAttributes } = logged.request;
      published.set(memberId, { name: memberAttributes?.name ?? '', clientUrls: memberAttributes?.clientUrls ?? [] });
    }
  }
  for (const stored of doubtful) {
    const { name, clientUrls } = published.get(stored.id) ?? stored;
    if (name === '' || (name === stored.name && clientUrls.join() === stored.clientUrls.join())) continue;
    state.setPublished(stored.id, { name, clientUrls });
  }
}

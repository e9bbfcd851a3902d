import type { V2Request } from '@quorate/protocol';
import { decodeAttributesJson } from '@quorate/snapshot/cluster';
import type { MemberState } from '../member-state.ts';

const attributesPath = /^\/0\/members\/([0-9a-f]{1,16})\/attributes$/;
const clusterVersionPath = '/0/version';

/**
 * Applies the requests that etcd 3.5 still sends through its v2 store: a member's name and client URLs, and the cluster
 * version. All others belong to the removed v2 API and are ignored.
 */
export function applyV2Request(request: V2Request, state: MemberState, onVersion: (version: string) => void): void {
  if (request.method !== 'PUT') return;
  if (request.path === clusterVersionPath) {
    state.clusterStore.setClusterVersion(request.val);
    onVersion(request.val);
    return;
  }
  const published = publishedWith(request);
  if (published) state.setPublished(published.id, published.attributes);
}

/** What a member publishes about itself with a request; undefined for all other requests. */
export function publishedWith({ method, path, val }: V2Request) {
  const id = method === 'PUT' ? attributesPath.exec(path)?.[1] : undefined;
  return id === undefined ? undefined : { id: BigInt(`0x${id}`), attributes: decodeAttributesJson(val) };
}

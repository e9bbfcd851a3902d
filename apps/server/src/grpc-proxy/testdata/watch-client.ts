import type { StreamCall } from '@quorate/grpc-server';
import type { WatchSource } from '@quorate/protocol/conventions';
import { Event } from '@quorate/protocol';
import { clientWatches } from '../watch/client-watches.ts';
import type { SharedWatches } from '../watch/shared-watches.ts';

/** A client's watch stream. */
export class WatchClient {
  /** The revisions of events, the responses to progress requests, and errors. */
  readonly heard: (number | string)[] = [];
  readonly source: WatchSource;
  #nextId = 0n;

  constructor(hub: SharedWatches, token?: string) {
    const header = (name: string) => (name === 'token' ? token : undefined);
    const call = { header, fail: ({ message }: Error) => this.heard.push(message) };
    this.source = clientWatches(hub, call as unknown as StreamCall).open({
      events: (_id, _revision, events) => this.heard.push(...events.map(revisionOf)) > 0,
      progressed: (revision, id) => id === undefined && this.heard.push(`progress ${revision}`),
      compacted: () => this.heard.push('compacted'),
      failed: () => this.heard.push('failed'),
    });
  }

  watch(key: string, startRevision: number): void {
    const all = { rangeEnd: new Uint8Array(0), withoutPuts: false, withoutDeletes: false, prevKv: false };
    this.source.add({ watchId: this.#nextId++, key: Buffer.from(key), startRevision, ...all });
  }
}

function revisionOf(event: Uint8Array): number {
  return Event.decode(event).kv?.modRevision ?? 0;
}

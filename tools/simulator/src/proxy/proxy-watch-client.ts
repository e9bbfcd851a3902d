import type { UpstreamCall } from '@quorate/grpc-server/client';
import {
  EventType,
  FilterType,
  services,
  WatchCreateRequest,
  WatchRequest,
  type WatchResponse,
} from '@quorate/protocol';
import { Violation } from '../checks/violation.ts';
import { WatchCheck } from '../checks/watch-check.ts';
import { ProxyClient } from './proxy-client.ts';

/** How long a healed cluster may take to deliver everything and answer a progress request, in milliseconds. */
const catchUpMsMax = 30_000;

/** Nobody writes the last one. */
const ranges = [
  ['x/', 'x0'],
  ['x/', 'x0'],
  ['x/0/a', ''],
  ['lease/', 'y'],
  ['idle', ''],
] as const;

interface Watch {
  readonly check: WatchCheck;
  /** The start revision that it has asked for on the current stream. */
  start?: number | undefined;
  id?: bigint | undefined;
}

interface Stream {
  call?: UpstreamCall | undefined;
  /** The watches that the proxy has not confirmed yet, in order. */
  readonly creating: Watch[];
  /** The latest revision of an event or of progress. */
  revision: number;
  isAsking: boolean;
}

/** Keeps several watches on a stream, replaces them, asks for their progress, and sometimes does not read. */
export class ProxyWatchClient extends ProxyClient {
  readonly #watches: Watch[] = [];
  #stream: Stream | undefined;

  protected async work(): Promise<void> {
    for (let more = 1 + this.random.below(6); more > 0; more--) this.#watches.push(this.#draw());
    while (!this.isStopping) {
      await this.sleep(this.random.below(300));
      if (this.random.oneIn(100)) this.#close();
      await this.#open();
      if (this.random.oneIn(3)) this.#askProgress();
      if (this.random.oneIn(3)) this.#replace();
      if (this.random.oneIn(40)) await this.#stall();
    }
    await this.#catchUp();
    this.#close();
  }

  /** It asks for progress only once on a stream, because the proxy must not drop the request. */
  async #catchUp(): Promise<void> {
    const { lastRevision } = this.cluster.history;
    let asked: Stream | undefined;
    for (const endMs = this.nowMs + catchUpMsMax; this.nowMs < endMs; await this.sleep(100)) {
      await this.#open();
      if (asked !== this.#stream) this.#askProgress();
      asked = this.#stream;
      const hasHeard = this.#watches.every(({ check }) => check.hasHeard(lastRevision));
      if (hasHeard && asked?.isAsking === false) return;
    }
    const promise = asked?.isAsking ? 'a progress request is answered' : 'watchers hear of everything';
    const watches = this.#watches.map(({ check }) => `${check.start} from ${check.nextRevision}`);
    throw new Violation(promise, `${this.name} waits for ${watches.join(', ')}; the newest was ${lastRevision}`);
  }

  #draw(): Watch {
    const [start, end] = this.pick(ranges);
    const check = new WatchCheck(this.cluster, this.name, {
      start: this.keyOf(start),
      end: end && this.keyOf(end),
      withPrevious: this.random.oneIn(6),
      without: this.random.oneIn(6) ? this.pick(['puts', 'deletes'] as const) : 'nothing',
    });
    const back = this.pick([-3, 0, this.random.below(10), this.random.below(10), this.random.below(200)]);
    check.startsAnew(Math.max(0, this.observed.newestRevision - back));
    return { check };
  }

  #replace(): void {
    const at = this.random.below(this.#watches.length);
    const watchId = this.#watches[at]?.id;
    if (watchId === undefined) return;
    this.#send({ case: 'cancelRequest', value: { watchId } });
    this.#watches[at] = this.#draw();
    this.#create();
  }

  async #stall(): Promise<void> {
    const call = this.#stream?.call;
    call?.pause();
    await this.sleep(this.random.below(5_000));
    call?.resume();
  }

  #askProgress(): void {
    // A stream without watchers gets no response.
    if (!this.#stream || this.#watches.every(({ start }) => start === undefined)) return;
    this.#stream.isAsking = true;
    this.#send({ case: 'progressRequest', value: {} });
  }

  async #open(): Promise<void> {
    if (!this.#stream) {
      const stream: Stream = { creating: [], revision: 0, isAsking: false };
      for (const watch of this.#watches) Object.assign(watch, { id: undefined, start: undefined });
      const received = (response: WatchResponse) => this.#received(stream, response);
      stream.call = await this.stream(services['etcdserverpb.Watch'].Watch, received, () => this.#close());
      if (stream.call) this.#stream = stream;
    }
    this.#create();
  }

  #close(): void {
    this.#stream?.call?.cancel();
    this.#stream = undefined;
  }

  #send(requestUnion: WatchRequest['requestUnion']): void {
    this.#stream?.call?.write(WatchRequest.encode({ requestUnion }));
  }

  #create(): void {
    for (const watch of this.#watches) {
      if (!this.#stream || watch.start !== undefined) continue;
      const { start, end, withPrevious, without, nextRevision } = watch.check;
      watch.start = this.random.oneIn(8) ? 0 : nextRevision;
      this.#stream.creating.push(watch);
      this.tell(() => `watches ${start} to ${end} from ${watch.start}`);
      const value = WatchCreateRequest.create({
        key: this.toProxy(start),
        rangeEnd: this.toProxy(end),
        startRevision: watch.start,
        prevKv: withPrevious,
        filters: { nothing: [], puts: [FilterType.Noput], deletes: [FilterType.Nodelete] }[without],
        progressNotify: this.random.oneIn(3),
      });
      this.#send({ case: 'createRequest', value });
    }
  }

  #received(stream: Stream, response: WatchResponse): void {
    const { watchId, created, canceled, compactRevision, cancelReason, events } = response;
    const revision = response.header?.revision ?? 0;
    const what = created ? 'created' : canceled ? 'cancelled' : events.map(({ kv }) => kv?.modRevision).join();
    this.tell(() => `hears of watch ${watchId} at ${revision}: ${what || 'progress'}`);
    const watch = created ? stream.creating.shift() : this.#watches.find(({ id }) => id === watchId);
    if (!created && watchId === -1n) this.#progressed(stream, revision);
    else if (!watch) return;
    else if (cancelReason !== '') this.#close();
    else if (created) {
      watch.id = watchId;
      if (watch.start === 0) watch.check.startsAnew(revision);
    } else if (canceled) {
      watch.check.compacted(compactRevision);
      Object.assign(watch, { id: undefined, start: undefined });
      // The proxy drops a request when the last watcher of the stream ends.
      if (stream.isAsking && this.#watches.every(({ id }) => id === undefined)) this.#close();
    } else if (events.length === 0) watch.check.progress(revision);
    else this.#heard(stream, watch, response);
  }

  #progressed(stream: Stream, revision: number): void {
    if (revision < stream.revision) {
      throw new Violation('watch: progress never goes back', `${this.name}: ${revision} after ${stream.revision}`);
    }
    if (revision > this.cluster.history.lastRevision) {
      throw new Violation('watch: bookmarkable', `${this.name}: there is no revision ${revision} yet`);
    }
    stream.revision = revision;
    stream.isAsking = false;
    for (const { id, check } of this.#watches) if (id !== undefined) check.progress(revision);
  }

  #heard(stream: Stream, { check }: Watch, { header, events }: WatchResponse): void {
    const heard = events.map(({ type, kv, prevKv }) => ({
      key: this.fromProxy(kv?.key),
      value: Buffer.from(kv?.value ?? []).toString(),
      isDelete: type === EventType.Delete,
      revision: kv?.modRevision ?? 0,
      previous: prevKv && { value: Buffer.from(prevKv.value).toString(), modRevision: prevKv.modRevision },
    }));
    check.heard(header?.revision ?? 0, heard);
    stream.revision = Math.max(stream.revision, heard.at(-1)?.revision ?? 0);
    this.observed.told(stream.revision);
  }
}

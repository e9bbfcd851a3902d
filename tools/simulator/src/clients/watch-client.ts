import { EventType, FilterType, WatchCreateRequest, WatchRequest, WatchResponse } from '@quorate/protocol';
import { decoyKey } from '../checks/disk-invariants.ts';
import { Violation } from '../checks/violation.ts';
import { type HeardEvent, WatchCheck } from '../checks/watch-check.ts';
import type { Life } from '../cluster/member-life.ts';
import { SimulatedCall } from '../cluster/simulated-call.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { api } from '../model/api.ts';
import { isSameVersion, show } from '../model/compare-response.ts';
import { textOf } from '../model/key-model.ts';
import { Client } from './client.ts';
import type { Observed } from './observed.ts';
import { keysOf, latin1, RandomRequests } from './random-requests.ts';

/** How often the client looks after its stream, in milliseconds. */
const lookMs = 150;

/**
 * After so many looks at a stream that nothing holds up, its watchers must have received what was there at the first.
 */
const calmLooksMax = 8;

/** So many revisions may take a watcher several steps to catch up. */
const farRevisions = 30;

interface Watch {
  readonly check: WatchCheck;
  readonly fragment: boolean;
  /** Its id on the current stream; undefined until the member has created it. */
  id?: bigint | undefined;
  /** The start revision of the request, if one was sent on the current stream. */
  start?: number | undefined;
  /** The events of a response that is not complete. */
  fragments: WatchResponse['events'];
}

interface Stream {
  readonly machine: SimulatedMember;
  readonly life: Life;
  readonly call: SimulatedCall;
  /** The watches whose creation has not been confirmed yet, in order. */
  readonly creating: Watch[];
  /** The ids of those that it was asked to cancel. They may still get events. */
  readonly cancelling: Set<bigint>;
  calm?: { looks: number; readonly revision: number; readonly watches: readonly Watch[] } | undefined;
}

/**
 * Keeps several watches with any options on one stream, and replaces them now and then. If its member fails, and
 * sometimes for no reason, they continue at another member from where they were.
 */
export class WatchClient extends Client {
  readonly #requests: RandomRequests;
  readonly #watches: Watch[] = [];
  #stream: Stream | undefined;
  /** Beyond those that the member chooses. */
  #lastChosenId = 1_000_000;

  constructor(cluster: SimulatedCluster, observed: Observed, name: string) {
    super(cluster, observed, name);
    this.#requests = new RandomRequests(name, this.random, cluster);
    for (let more = 3 + this.random.below(5); more > 0; more--) this.#watches.push(this.#draw());
  }

  /** Whether it has received everything up to a revision. Used by the final check. */
  hasHeard(revision: number): boolean {
    return this.#watches.every(({ check }) => check.hasHeard(revision));
  }

  protected async work(): Promise<void> {
    while (!this.isStopping) {
      await this.sleep(this.random.below(2 * lookMs));
      const stream = this.#stream;
      const isUsable = stream && !stream.call.ended && stream.machine.life === stream.life && stream.life.member;
      if (!isUsable || this.random.oneIn(100)) this.#reopen();
      else if (stream.life.clock.isRunning) this.#inProcess(stream, () => this.#tend(stream));
      else stream.calm = undefined;
    }
    this.#close();
  }

  /** Watches of the same keys share their events, so it often takes the keys of another one. */
  #draw(): Watch {
    const [requests, random] = [this.#requests, this.random];
    const known = this.#watches.map(({ check }) => keysOf(check.start, check.end));
    const others = [keysOf('p/', 'p0'), keysOf('p/a'), keysOf('\0', '\0'), keysOf('q/', 'z')];
    const { key, rangeEnd } = requests.pick([
      requests.keys(),
      requests.keys(),
      requests.pick(others),
      ...known.slice(0, 2),
    ]);
    const without = requests.pick(['nothing', 'nothing', 'nothing', 'puts', 'deletes'] as const);
    const range = { start: textOf(key), end: textOf(rangeEnd), withPrevious: random.oneIn(2), without };
    const check = new WatchCheck(this.cluster, this.name, range);
    check.startsAnew(random.oneIn(2) ? this.cluster.model.latest.revision + random.below(12) : requests.revision() - 1);
    return { check, fragment: random.oneIn(3), fragments: [] };
  }

  #inProcess(stream: Stream, action: () => void): void {
    stream.life.clock.run(() => {
      // A paused process runs this later, when the client may have left.
      if (this.#stream !== stream) return;
      try {
        action();
      } catch (error) {
        this.cluster.violations.addError('watch', error);
      }
    });
  }

  #close(): void {
    const old = this.#stream;
    this.#stream = undefined;
    old?.life.clock.run(() => old.call.cancel());
  }

  #reopen(): void {
    this.#close();
    this.changeEndpoint();
    const machine = this.endpoint;
    const { life } = machine;
    if (!life?.isServing || !life.member) return;
    const options = {
      credentials: this.credentials,
      random: this.random,
      pauseOdds: this.#requests.pick([0, 2, 4, 20]),
      requiresLeader: this.random.oneIn(8),
    };
    const call = new SimulatedCall(life, api.Watch, options, {
      message: (bytes) => this.#inProcess(stream, () => this.#received(stream, WatchResponse.decode(bytes))),
      ended() {},
    });
    const stream: Stream = { machine, life, call, creating: [], cancelling: new Set() };
    this.#stream = stream;
    this.tell(() => `watches at ${machine.name}`);
    for (const watch of this.#watches) Object.assign(watch, { id: undefined, start: undefined, fragments: [] });
  }

  #tend(stream: Stream): void {
    const { random } = this;
    this.#checkDelivered(stream);
    const send = (requestUnion: WatchRequest['requestUnion']) =>
      stream.call.send(WatchRequest.encode({ requestUnion }));
    for (const [at, { id }] of this.#watches.entries()) {
      // The first ones live long enough to see snapshots and new leaders.
      if (id === undefined || !this.observed.isRush || !random.oneIn(at < 2 ? 40 : 3)) continue;
      stream.cancelling.add(id);
      send({ case: 'cancelRequest', value: { watchId: id } });
      this.#watches[at] = this.#draw();
    }
    for (const watch of this.#watches.filter(({ start }) => start === undefined)) {
      const { start, end, withPrevious, without, nextRevision } = watch.check;
      // Revision 0 means that the watch starts with future events.
      watch.start = random.oneIn(6) ? 0 : nextRevision;
      stream.creating.push(watch);
      const value = WatchCreateRequest.create({
        key: latin1(start),
        rangeEnd: latin1(end),
        startRevision: watch.start,
        watchId: random.oneIn(4) ? BigInt(++this.#lastChosenId) : 0n,
        prevKv: withPrevious,
        filters: { nothing: [], puts: [FilterType.Noput], deletes: [FilterType.Nodelete] }[without],
        fragment: watch.fragment,
        progressNotify: random.oneIn(2),
      });
      send({ case: 'createRequest', value });
    }
    const { revision, compactRevision } = this.cluster.model.latest;
    const isFarBehind = ({ check: { nextRevision } }: Watch) =>
      nextRevision >= compactRevision && nextRevision < revision - farRevisions;
    const isBehind = stream.creating.some(isFarBehind) || stream.life.member?.state.watchHub.counts.slowWatchers;
    const isWorthIt = isBehind && revision - compactRevision > farRevisions;
    if (isWorthIt && random.oneIn(2 * this.cluster.settings.compactionOdds)) this.#compact();
    if (random.oneIn(2)) send({ case: 'progressRequest', value: {} });
  }

  /** Takes away the history that watchers are being caught up from. */
  #compact(): void {
    const { model } = this.cluster;
    if (!this.observed.isRush || this.cluster.settings.txnClients === 0) return;
    const { revision } = model.latest;
    this.call('Compact', { revision }).catch(() => {});
  }

  /** A watcher that is stuck would get its events after all on the next stream, so this cannot wait until the end. */
  #checkDelivered(stream: Stream): void {
    const { machine, call, life } = stream;
    const { slowMsMax, readMs, readsToFail } = machine.trouble;
    if (
      call.takeWasPaused() ||
      slowMsMax + readMs + readsToFail + machine.heldPauses > 0 ||
      machine.lateMs ||
      !life.member
    )
      stream.calm = undefined;
    else
      stream.calm ??= {
        looks: 0,
        revision: life.member.state.store.revision,
        watches: this.#watches.filter(({ id }) => id !== undefined),
      };
    const { calm } = stream;
    if (!calm || ++calm.looks < calmLooksMax) return;
    stream.calm = undefined;
    const stuck = calm.watches.find(
      (watch) => this.#watches.includes(watch) && watch.id !== undefined && !watch.check.hasHeard(calm.revision),
    );
    if (!stuck) return;
    const detail = `${this.name} waits at ${machine.name} for ${show(stuck)} from ${stuck.check.nextRevision} to ${calm.revision}`;
    throw new Violation('watchers hear of everything', detail);
  }

  #received(stream: Stream, response: WatchResponse): void {
    const { watchId, created, canceled, events, header } = response;
    const revision = header?.revision ?? 0;
    this.tell(
      () => `receives ${show({ ...response, header: revision, events: events.map(({ kv }) => kv?.modRevision) })}`,
    );
    if (created) this.#created(stream, response);
    else if (!stream.cancelling.has(watchId)) this.#told(stream, response);
    else if (canceled) stream.cancelling.delete(watchId);
  }

  #told(stream: Stream, response: WatchResponse): void {
    const { watchId, canceled, compactRevision, events, header } = response;
    const watches = this.#watches.filter(({ id }) => id === watchId || (watchId === -1n && id !== undefined));
    const [watch] = watches;
    if (!watch && watchId !== -1n)
      throw new Violation('watch: ordered and unique', `${this.name} has no watch ${watchId}`);
    if (watch && canceled) {
      if (compactRevision > 0 && !this.cluster.model.wasCompactedAt(compactRevision))
        throw new Violation('watch: reliable', `nobody compacted at ${compactRevision}`);
      if (compactRevision > 0) watch.check.compacted(compactRevision);
      // Otherwise its events are on a damaged page, and it moves to another member.
      else stream.call.cancel();
      Object.assign(watch, { id: undefined, start: undefined });
    } else if (watch && events.length > 0) this.#heard(watch, response);
    else for (const { check } of watches) check.progress(header?.revision ?? 0);
  }

  #created(stream: Stream, { watchId, canceled, header }: WatchResponse): void {
    const watch = stream.creating.shift();
    if (!watch || canceled) stream.call.cancel();
    else watch.id = watchId;
    if (watch?.start === 0 && !canceled) watch.check.startsAnew(header?.revision ?? 0);
  }

  #heard(watch: Watch, { header, events, fragment }: WatchResponse): void {
    if (fragment && !watch.fragment) throw new Violation('watch: reliable and atomic', 'nobody asked for fragments');
    watch.fragments.push(...events);
    if (fragment) return;
    const { keys } = this.cluster.model;
    const heard = watch.fragments.splice(0).map(({ type, kv, prevKv }): HeardEvent => {
      const [key, revision] = [textOf(kv?.key ?? latin1('')), kv?.modRevision ?? 0];
      const isWhole =
        isSameVersion(kv, keys.changeAt(key, revision)) &&
        (!prevKv || isSameVersion(prevKv, keys.at(key, revision - 1)));
      if (!isWhole && key !== decoyKey)
        throw new Violation('watch: whole events', `${this.name}: ${show({ kv, prevKv })}`);
      const previous = prevKv && { value: `${Buffer.from(prevKv.value)}`, modRevision: prevKv.modRevision };
      return { key, revision, value: `${Buffer.from(kv?.value ?? [])}`, isDelete: type === EventType.Delete, previous };
    });
    watch.check.heard(header?.revision ?? 0, heard);
    this.observed.heard(heard.at(-1)?.revision ?? 0);
  }
}

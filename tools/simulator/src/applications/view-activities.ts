import { type CallOptions, type KeyValue, prefix, text, type WatchEvent } from '@quorate/client';
import { mark } from '@quorate/ports';
import type { Activity, Application } from './application.ts';

const folder = 'app/items/';

/** Keys, with the revision of their last write. */
type Copy = Map<string, number>;

const copyOf = (kvs: readonly KeyValue[]): Copy => new Map(kvs.map(({ key, modRevision }) => [text(key), modRevision]));

function apply(copy: Copy, { type, key, revision }: WatchEvent): void {
  if (type === 'put') copy.set(text(key), revision);
  else copy.delete(text(key));
}

function checkCopy(application: Application, promise: string, copy: Copy, revision: number): void {
  const { history } = application;
  const keys = history.keys().filter((key) => key.startsWith(folder));
  const stored = keys.flatMap((key) => history.keyAt(key, revision) ?? []).map((kv) => `${kv.key}@${kv.modRevision}`);
  const [has, wanted] = [[...copy].map((entry) => entry.join('@')).sort(), stored.sort()];
  if (`${has}` !== `${wanted}`) application.broke(promise, `has [${has}] at ${revision}, the store [${wanted}]`);
}

/** Writes and deletes the keys that the views follow, and compacts. */
export const writeItems: Activity = async (application) => {
  const { client, history, random } = application;
  const key = folder + random.below(6);
  if (random.oneIn(25)) {
    const revision = Math.max(1, history.lastRevision - random.below(3));
    await application.call('compact', (options) => client.kv.compact(revision, options), [
      'compacted',
      'permission-denied',
    ]);
  } else if (random.oneIn(4)) {
    await application.call('delete', (options) => client.kv.delete(random.oneIn(4) ? prefix(folder) : key, options));
  } else {
    await application.call('put', (options) => client.kv.put(key, `${random.word()}`, options));
  }
};

/** A watch delivers every change once and in order, however often it is interrupted. */
export const followItems: Activity = async (application) => {
  const { client, history } = application;
  await using watcher = client.watch(prefix(folder));
  let [last, resumedAt, isOver] = [0, 0, false];
  const dueUntil = (until: number) =>
    Array.from({ length: until - last }, (_, at) => history.at(last + 1 + at)?.changes ?? [])
      .flat()
      .flatMap(({ key, modRevision }) => (key.startsWith(folder) ? `${key}@${modRevision}` : []));
  watcher.on('created', (revision) => {
    if (last === 0) last = revision - 1;
    else resumedAt = history.lastRevision;
  });
  watcher.on('interrupted', () => {
    if (dueUntil(resumedAt).length > 0) mark('a resumed watch breaks before it has caught up');
    // It should have something to catch up on.
    void application.call('put', (options) => client.kv.put(`${folder}0`, 'meanwhile', options));
  });
  watcher.on('batch', ({ events, revision }) => {
    const [got, due] = [events.map((event) => `${text(event.key)}@${event.revision}`), dueUntil(revision)];
    if (`${got}` !== `${due}`) application.broke('a watch misses nothing', `has [${got}] after ${last}, not [${due}]`);
    last = Math.max(last, revision);
  });
  watcher
    .on('error', (error) => application.expect('the watch', error, ['compacted']))
    .on('end', () => (isOver = true));
  while (!isOver && !application.isStopping) await application.think();
};

/** A cache equals the store at its revision, and so does what its events add up to. It reaches any revision. */
export const keepCache: Activity = async (application) => {
  const { client, history, random } = application;
  await using cache = client.cache(prefix(folder));
  cache.on('error', (error) => application.expect('the cache', error));
  await cache.ready;
  const told = copyOf(cache.list());
  const check = () => checkCopy(application, 'a cache equals the store', copyOf(cache.list()), cache.revision);
  cache.on('event', (event) => apply(told, event));
  cache.on('current', check).on('resync', check).on('event', check);
  do {
    await application.think();
    const revision = history.lastRevision;
    const wait = async ({ signal, timeoutMs }: CallOptions) => {
      // It takes no time limit.
      if (timeoutMs !== undefined) return;
      await cache.waitFor(revision, { signal });
      if (cache.revision < revision)
        application.broke('a cache reaches the revision', `${cache.revision} < ${revision}`);
    };
    await application.call('waiting for the cache', wait);
    check();
    checkCopy(application, "a cache's events add up", told, cache.revision);
  } while (!application.isStopping && !random.oneIn(40));
  if (application.isCalm) await application.until('a cache becomes current', () => !cache.isStale);
};

/** A mirror's base and updates add up to the store, however slowly they are read. */
export const followMirror: Activity = async (application) => {
  const stop = new AbortController();
  void application.wait(15_000).then(() => stop.abort());
  const mirror = application.client.mirror({ prefix: folder, pageSize: 2, signal: stop.signal });
  try {
    const copy: Copy = new Map();
    for await (const { kvs } of mirror.base()) for (const entry of copyOf(kvs)) copy.set(...entry);
    for await (const { events, revision } of mirror.updates()) {
      for (const event of events) apply(copy, event);
      checkCopy(application, 'a mirror equals the store', copy, revision);
      if (application.random.oneIn(10)) await application.think();
    }
  } catch (error) {
    application.expect('the mirror', error, ['compacted', 'aborted']);
  }
};

/** A watch that may start in the past or the future has delivered everything up to the progress that it reports. */
export const askProgress: Activity = async (application) => {
  const { client, history, random } = application;
  const key = folder + random.below(6);
  const startRevision = Math.max(1, history.lastRevision + application.pick([-5, 1, 1, 10, 1_000_000]));
  await using watcher = client.watch(key, { startRevision });
  const delivered: number[] = [];
  watcher.on('event', ({ revision }) => delivered.push(revision)).on('error', () => undefined);
  for (let last = 0; !application.isStopping && !random.oneIn(10); await application.think()) {
    const revision = await watcher
      .progress()
      .catch((error) => application.expect('progress', error, ['compacted', 'closed']));
    if (revision === undefined) return;
    const isDue = (changed: number) => changed >= startRevision && changed <= revision;
    const due = history
      .changesOf(key)
      .map(({ modRevision }) => modRevision)
      .filter(isDue);
    if (revision < last || `${due}` !== `${delivered.filter((changed) => changed <= revision)}`) {
      application.broke('progress follows the events', `${revision} after ${last}, with [${delivered}] of [${due}]`);
    }
    last = revision;
  }
};

/** Serializable reads of an ordered view never go back in time, whichever member responds. */
export const readInOrder: Activity = async (application) => {
  const { kv } = application.client.ordered();
  for (let last = 0; !application.isStopping; await application.think()) {
    const read = (options: CallOptions) => kv.range(prefix(folder), { ...options, serializable: true });
    const { revision = last } = (await application.call('ordered read', read)) ?? {};
    if (revision < last) application.broke('ordered reads never go back', `${revision} after ${last}`);
    last = revision;
  }
};

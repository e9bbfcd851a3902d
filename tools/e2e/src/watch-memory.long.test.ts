import { readFileSync } from 'node:fs';
import { services, WatchCreateRequest, WatchRequest, WatchResponse } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { openChannel } from './client/unary-call.ts';
import { MemberProcess } from './process/member-process.ts';

const { Watch } = services['etcdserverpb.Watch'];
const patience = { timeout: 120_000 };

/** A member with this limit, and the most anonymous memory that it has had. */
async function limitedTo(mebibytes: number) {
  const stack = new AsyncDisposableStack();
  const member = stack.use(await MemberProcess.single({ flags: [`--memory-limit=${mebibytes}MiB`] }));
  const client = stack.use(new KvClient(member.endpoint));
  const channel = stack.adopt(openChannel(member.endpoint), (it) => it.close());
  let peak = 0;
  const look = () => {
    const status = readFileSync(`/proc/${member.pid}/status`, 'utf8');
    peak = Math.max(peak, Number(/RssAnon:\s*(\d+)/.exec(status)?.[1]) / 1024);
  };
  stack.adopt(setInterval(look, 20), clearInterval);
  /** A stream that counts what it gets. */
  const watch = (count: number, request: (at: number) => Partial<WatchCreateRequest>, through = channel) => {
    const seen = { created: 0, refused: 0, responses: 0, events: 0, bytes: 0, error: undefined as unknown };
    const call = through.makeBidiStreamRequest(
      Watch.path,
      (value: WatchCreateRequest) =>
        Buffer.from(WatchRequest.encode({ requestUnion: { case: 'createRequest', value } })),
      (bytes) => WatchResponse.decode(bytes),
    );
    call.on('error', (error) => Object.assign(seen, { error }));
    call.on('data', ({ created, cancelReason, events }: WatchResponse) => {
      if (created) seen[cancelReason.includes('no memory') ? 'refused' : 'created']++;
      else seen.responses++;
      seen.events += events.length;
      for (const { kv, prevKv } of events) seen.bytes += (kv?.value.length ?? 0) + (prevKv?.value.length ?? 0);
    });
    for (let at = 0; at < count; at++) call.write(WatchCreateRequest.create(request(at)));
    stack.defer(() => call.cancel());
    return seen;
  };
  const connect = () => stack.adopt(openChannel(member.endpoint), (it) => it.close());
  return { member, client, watch, connect, peak: () => peak, [Symbol.asyncDispose]: () => stack.disposeAsync() };
}

const range = (start: string, end: string) => ({ key: Buffer.from(start), rangeEnd: Buffer.from(end) });

it.runIf(process.platform === 'linux').each([1, 500])(
  'a put of 1 MB reaches 500 overlapping ranges on %i streams, within the limit',
  async (streams) => {
    await using site = await limitedTo(200);
    const each = 500 / streams;
    const seen = Array.from({ length: streams }, (_, at) => site.watch(each, (id) => range('k', `l${at}/${id}`)));
    await expect.poll(() => seen.every(({ created }) => created === each), patience).toBe(true);
    await site.client.put('k', 'v'.repeat(1_000_000));
    await site.client.put('other', 'value');
    await expect.poll(() => seen.every(({ events, error }) => error || events === each), patience).toBe(true);
    for (const stream of seen) expect(stream).toMatchObject({ error: undefined, bytes: each * 1_000_000 });
    expect(site.peak()).toBeLessThan(200);
  },
  180_000,
);

it.runIf(process.platform === 'linux')(
  'a deletion of more than the limit arrives with its previous values: whole, in fragments, and as JSON',
  async () => {
    await using site = await limitedTo(200);
    for (let key = 0; key < 210; key++) await site.client.put(`k${key}`, 'v'.repeat(1_000_000));
    const post = (path: string, body: object) =>
      fetch(`${site.member.endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
    const keys = { key: btoa('k'), range_end: btoa('l') };
    const whole = site.watch(1, () => ({ ...range('k', 'l'), prevKv: true }));
    await expect.poll(() => whole.created).toBe(1);
    await post('kv/deleterange', keys);
    const startRevision = (await site.client.put('other', 'value')).revision - 1;
    const fragments = site.watch(1, () => ({ ...range('k', 'l'), prevKv: true, fragment: true, startRevision }));
    await expect.poll(() => [whole, fragments].every((it) => it.error || it.events === 210), patience).toBe(true);
    expect(whole).toMatchObject({ error: undefined, responses: 1, bytes: 210_000_000 });
    expect(fragments).toMatchObject({ error: undefined, bytes: 210_000_000 });

    const json = await post('watch', { create_request: { ...keys, prev_kv: true, start_revision: startRevision } });
    const chunks: Uint8Array[] = [];
    let lines = 0;
    for await (const chunk of json.body ?? []) {
      chunks.push(chunk);
      for (let at = chunk.indexOf(10); at >= 0; at = chunk.indexOf(10, at + 1)) lines++;
      if (lines === 2) break;
    }
    const { events } = JSON.parse(Buffer.concat(chunks).toString().split('\n')[1] ?? '').result;
    expect([events.length, atob(events[209].prev_kv.value).length]).toEqual([210, 1_000_000]);
    expect(site.peak()).toBeLessThan(200);
  },
  180_000,
);

it.runIf(process.platform === 'linux')(
  'of 35,000 watchers, the smallest member refuses the last ones, and serves the others and writes',
  async () => {
    await using site = await limitedTo(200);
    const seen = site.watch(35_000, (id) => range(`k${id}/`, `k${id}0`));
    await expect.poll(() => seen.created + seen.refused, patience).toBe(35_000);
    expect(seen.created).toBeGreaterThan(10_000);
    expect(seen.refused).toBeGreaterThan(0);
    for (let id = 0; id < 200; id++) await site.client.put(`k${id}/`, 'value');
    await expect.poll(() => seen.events, patience).toBe(200);
    expect(site.peak()).toBeLessThan(200);
  },
  180_000,
);

it.runIf(process.platform === 'linux')(
  'of 10,000 streams with a watcher each, the last ones end, and the others and large writes are served',
  async () => {
    await using site = await limitedTo(200);
    const seen = [];
    for (let connection = 0; connection < 20; connection++) {
      const channel = site.connect();
      const opened = Array.from({ length: 500 }, () => site.watch(1, () => range('k', 'l'), channel));
      await expect.poll(() => opened.every(({ created, error }) => created || error), patience).toBe(true);
      seen.push(...opened);
    }
    const accepted = seen.filter(({ created }) => created);
    expect(accepted.length).toBeGreaterThan(2_000);
    expect(seen.at(-1)).toMatchObject({ refused: 1, error: { code: 14 } });
    await Promise.all(Array.from({ length: 3 }, () => site.client.put('other', 'v'.repeat(1_400_000))));
    await site.client.put('k', 'value');
    await expect.poll(() => accepted.every(({ events, error }) => error || events), patience).toBe(true);
    expect(accepted.filter(({ error }) => error)).toEqual([]);
    expect(site.peak()).toBeLessThan(200);
  },
  180_000,
);

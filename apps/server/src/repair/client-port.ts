import { Readable } from 'node:stream';
import { readEndpoint } from '@quorate/client-core';
import type { DatabaseRequest } from '@quorate/member';
import { silentLogger, transferMsMax } from '@quorate/ports';
import { type RangeRequest, SnapshotResponse, services } from '@quorate/protocol';
import { decodeMembers } from '@quorate/snapshot/cluster';
import { PeerClient } from '../peer/client/peer-client.ts';
import type { PeerHttp } from '../peer/http/peer-request.ts';
import type { ClientTls } from '../tls/client-tls.ts';
import { timeoutSignal, Upstream } from '../upstream/upstream.ts';

const { Range } = services['etcdserverpb.KV'];
const { Snapshot, Status } = services['etcdserverpb.Maintenance'];

/** Time for each question before the data, and for one of the thousands of ranges, in milliseconds. */
const timeoutMs = 5_000;
const rangeMsMax = 30_000 + transferMsMax(2 * 1024 * 1024);

/** A snapshot of which nothing arrives for this many milliseconds is given up. */
const silenceMsMax = 60_000;

/** Far above the 32 KiB of a snapshot's messages. */
const messageBytesMax = 4 * 1024 * 1024;

/** A section of the keys has a megabyte or two, unless the member has other keys than its guide. */
const sectionBytesMax = 512 * 1024 * 1024;

interface Dialing {
  readonly http: PeerHttp;
  readonly tls: ClientTls | undefined;
}

/** Yields the database of the member with these peer URLs through etcd's own call, `Maintenance.Snapshot`. */
export async function* etcdSnapshot(
  urls: readonly string[],
  { clusterId }: DatabaseRequest,
  signal: AbortSignal,
  dialing: Dialing,
): AsyncGenerator<Uint8Array> {
  const { upstream, isCorrupt } = await connect(urls, clusterId, dialing, messageBytesMax, signal);
  try {
    if (isCorrupt) throw new Error('it has the alarm CORRUPT');
    yield* blobsOf(upstream, signal);
  } finally {
    upstream.close();
  }
}

/** Reads ranges from the member with these peer URLs. */
export async function openKeys(urls: readonly string[], clusterId: bigint, dialing: Dialing) {
  const { upstream } = await connect(urls, clusterId, dialing, sectionBytesMax);
  const read = (request: RangeRequest) =>
    upstream.ask(Range, request, { headers: [], signal: timeoutSignal(rangeMsMax) });
  return { read, close: () => upstream.close() };
}

/** The member must accept this one's certificate at its client URLs, as `root` if authentication is on. */
async function connect(
  urls: readonly string[],
  clusterId: bigint,
  { http, tls }: Dialing,
  receiveBytesMax: number,
  signal?: AbortSignal,
): Promise<{ readonly upstream: Upstream; readonly isCorrupt: boolean }> {
  const view = await new PeerClient(http).members(urls, timeoutMs);
  const source = decodeMembers(view.members).find(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)));
  if (view.clusterId !== clusterId || source === undefined) throw new Error('it is not a member of this cluster');
  const addresses = source.clientUrls.map((url) => readEndpoint(url, false)).filter((each) => typeof each !== 'string');
  const settings = {
    tls: () => tls?.options() ?? {},
    keepaliveMs: 10_000,
    keepaliveTimeoutMs: 20_000,
    pingsIdle: false,
  };
  const limits = { sendBytesMax: messageBytesMax, receiveBytesMax };
  let last: unknown = new Error('it has no client URL');
  // One at a time, because a URL such as localhost may lead to another server.
  for (const address of addresses) {
    const upstream = new Upstream([address], { ...settings, logger: silentLogger }, limits);
    const asked = { headers: [], signal: AbortSignal.any([timeoutSignal(timeoutMs), ...(signal ? [signal] : [])]) };
    const status = await upstream.ask(Status, {}, asked).catch((error: Error) => error);
    if (status instanceof Error) last = status;
    else if (status.header?.clusterId !== clusterId || status.header.memberId !== source.id) {
      last = new Error(`another server responds at ${address.name}`);
    } else return { upstream, isCorrupt: status.errors.some((text) => isAlarmOf(source.id, text)) };
    upstream.close();
  }
  throw last;
}

/** An alarm that names no member stands for any. */
function isAlarmOf(memberId: bigint, text: string): boolean {
  const [, named = '0'] = /memberID:\s*(\d+)/.exec(text) ?? [];
  return text.includes('CORRUPT') && [0n, memberId].includes(BigInt(named));
}

async function* blobsOf(upstream: Upstream, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const silence = setTimeout(() => blobs.destroy(new Error('its snapshot has stalled')), silenceMsMax);
  const blobs = new Readable({ objectMode: true, signal, read: () => call.resume() }).on('error', () => {});
  const opening = upstream.stream(
    Snapshot.path,
    { headers: [], signal },
    {
      message(bytes) {
        silence.refresh();
        if (!blobs.push(SnapshotResponse.decode(bytes).blob.slice())) call.pause();
      },
      end: (error) => (error ? blobs.destroy(error) : blobs.push(null)),
    },
  );
  const call = await opening.catch((error) => {
    clearTimeout(silence);
    throw error;
  });
  try {
    call.write(new Uint8Array(0), true);
    yield* blobs;
  } finally {
    clearTimeout(silence);
    call.cancel();
  }
}

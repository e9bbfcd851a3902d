import { Readable } from 'node:stream';
import { readEndpoint } from '@quorate/client-core';
import { type DatabaseRequest, decodeMembers } from '@quorate/member';
import { PeerClient, type PeerHttp } from '@quorate/peer';
import { silentLogger } from '@quorate/ports';
import { SnapshotResponse, services } from '@quorate/protocol';
import type { ClientTls } from '../tls/client-tls.ts';
import { timeoutSignal, Upstream } from '../upstream/upstream.ts';

const { Snapshot, Status } = services['etcdserverpb.Maintenance'];

/** Time for each question before the snapshot, in milliseconds. */
const timeoutMs = 5_000;

/** A snapshot of which nothing arrives for this many milliseconds is given up. */
const silenceMsMax = 60_000;

/** Far above the 32 KiB of a snapshot's messages. */
const messageBytesMax = 4 * 1024 * 1024;

/**
 * Yields the database of the member with these peer URLs through etcd's own call, `Maintenance.Snapshot`. That goes to
 * its client URLs, so it must accept this member's certificate there, as `root` if authentication is on.
 */
export async function* etcdSnapshot(
  urls: readonly string[],
  { clusterId }: DatabaseRequest,
  signal: AbortSignal,
  { http, tls }: { readonly http: PeerHttp; readonly tls: ClientTls | undefined },
): AsyncGenerator<Uint8Array> {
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
  const limits = { sendBytesMax: messageBytesMax, receiveBytesMax: messageBytesMax };
  let last: unknown = new Error('it has no client URL');
  // One at a time, because a URL such as localhost may lead to another server.
  for (const address of addresses) {
    const upstream = new Upstream([address], { ...settings, logger: silentLogger }, limits);
    try {
      const asked = { headers: [], signal: AbortSignal.any([signal, timeoutSignal(timeoutMs)]) };
      const status = await upstream.ask(Status, {}, asked).catch((error: Error) => error);
      if (status instanceof Error) last = status;
      else if (status.header?.clusterId !== clusterId || status.header.memberId !== source.id) {
        last = new Error(`another server responds at ${address.name}`);
      } else if (status.errors.some((text) => isAlarmOf(source.id, text))) throw new Error('it has the alarm CORRUPT');
      else return yield* blobsOf(upstream, signal);
    } finally {
      upstream.close();
    }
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

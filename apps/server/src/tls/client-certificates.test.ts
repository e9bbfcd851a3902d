import { X509Certificate } from 'node:crypto';
import { Socket } from 'node:net';
import { createCertificate } from '@quorate/go-net';
import { silentLogger } from '@quorate/ports';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { certificateMetrics } from '../metrics/certificate-metrics.ts';
import { MetricRegistry } from '../metrics/metric-registry.ts';
import { ClientCertificates } from './client-certificates.ts';
import { ExpiryWarnings } from './expiry-warnings.ts';

const dayMs = 86_400_000;
let clients: ClientCertificates;

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  clients = new ClientCertificates();
});
afterEach(() => vi.useRealTimers());

/** Connects with a new certificate. Returns a function that disconnects. */
function connect(commonName: string, days: number): () => void {
  const { certificate } = createCertificate({
    commonName,
    hosts: [],
    notBefore: new Date(0),
    notAfter: new Date(days * dayMs),
  });
  const socket = new Socket();
  clients.add(new X509Certificate(certificate), socket);
  return () => socket.emit('close');
}

const listed = () => clients.list().map(({ subject, notAfterMs }) => `${subject} ${notAfterMs / dayMs}`);

it('a certificate is in use while it is connected, and for an hour unless it is renewed', () => {
  const leave = connect('server', 5);
  connect('server', 90);
  connect('job', 6)();
  expect(listed()).toEqual(['CN=server 5', 'CN=job 6', 'CN=server 90']);
  leave();
  expect(listed()).toEqual(['CN=job 6', 'CN=server 90']);
  vi.advanceTimersByTime(3_601_000);
  expect(listed()).toEqual(['CN=server 90']);
});

it('memory, series and log lines are bounded, and the most urgent certificates stay', () => {
  for (let n = 0; n < 110; n++) connect(`user${n}`, 20);
  connect('urgent', 1);
  expect([listed().length, listed()[0]]).toEqual([100, 'CN=urgent 1']);
  const series = (showsNames: boolean) =>
    new MetricRegistry([certificateMetrics(() => clients.list(), showsNames)]).text().match(/^quorate.*/gm);
  expect(series(false)).toEqual(['quorate_certificate_remaining_seconds{use="client"} 86400']);
  expect(series(true)).toHaveLength(20);
  expect(series(true)?.[0]).toContain('{subject="CN=urgent",use="client"} 86400');
  const warn = vi.fn();
  new ExpiryWarnings(() => clients.list(), { ...silentLogger, warn }).close();
  expect(warn).toHaveBeenCalledTimes(20);
});

it('the log warns once a day from 28 days before the end', () => {
  connect('a', 29.5);
  const messages: string[] = [];
  const warnings = new ExpiryWarnings(() => clients.list(), { ...silentLogger, warn: (text) => messages.push(text) });
  const counts = [1, 1.6, 1.9, 2.1, 30].map((day) => {
    vi.setSystemTime(day * dayMs);
    vi.advanceTimersByTime(20_000);
    return messages.length;
  });
  warnings.close();
  expect(counts).toEqual([0, 1, 1, 2, 3]);
  expect(messages.slice(1)).toEqual(['a certificate expires soon', 'a certificate has expired']);
});

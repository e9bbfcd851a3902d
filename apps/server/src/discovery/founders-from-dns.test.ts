import { DiscoveryError } from '@quorate/go-net';
import { silentLogger } from '@quorate/ports';
import { expect, it } from 'vitest';
import { parseEtcdUrls } from '../config/etcd-url.ts';
import { formatInitialCluster } from '../config/initial-cluster.ts';
import { foundersFromDns } from './founders-from-dns.ts';

const addresses: Readonly<Record<string, string>> = { 'm1.x': '10.0.0.1', 'm2.x': '10.0.0.2', 'm3.x': '10.0.0.3' };

async function resolveHost(host: string): Promise<readonly string[]> {
  const address = /^[\d.]+$/.test(host) ? host : addresses[host];
  if (host === 'hangs.x') return new Promise(() => {});
  if (address === undefined) throw new Error(`getaddrinfo ENOTFOUND ${host}`);
  return [address];
}

/** @param zone maps SRV names, without `._tcp.x`, to their targets */
async function founders(
  zone: Readonly<Record<string, readonly string[]>>,
  advertised: string,
  serviceName = '',
  hostsMsMax?: number,
) {
  const lookup = async (name: string) => {
    const targets = zone[name.replace('._tcp.x', '')];
    if (targets === undefined) throw new DiscoveryError('not-found', `lookup ${name}: no such host`);
    return targets.map((target) => {
      const [host = '', port] = target.split(':');
      return { name: host, port: Number(port), priority: 0, weight: 0 };
    });
  };
  const initialAdvertisePeerUrls = parseEtcdUrls(advertised);
  const search = { name: 'me', initialAdvertisePeerUrls, domain: 'x', serviceName };
  return formatInitialCluster(await foundersFromDns(search, { lookup, resolveHost, hostsMsMax }, silentLogger));
}

const all = ['m1.x:2380', 'm2.x:2380', 'm3.x:2380'];

it('finds itself by address and port, and numbers the others', async () => {
  expect(await founders({ '_etcd-server': all }, 'http://m2.x:2380')).toBe(
    '0=http://m1.x:2380,1=http://m3.x:2380,me=http://m2.x:2380',
  );
  expect(await founders({ '_etcd-server-ssl-prod': ['m1.x:1', 'm1.x:2'] }, 'https://10.0.0.1:2', 'prod')).toBe(
    '0=https://m1.x:1,me=https://m1.x:2',
  );
});

it('counts a member whose name cannot be resolved yet, as the other members do', async () => {
  expect(await founders({ '_etcd-server': ['m1.x:1', 'm9.x:1'] }, 'http://m1.x:1')).toBe(
    '0=http://m9.x:1,me=http://m1.x:1',
  );
});

it('waits for names that are never resolved only for a limited time', async () => {
  const hanging = Array.from({ length: 100 }, (_, index) => `hangs.x:${index + 1}`);
  const cluster = await founders({ '_etcd-server': ['m1.x:1', ...hanging] }, 'http://m1.x:1', '', 20);
  expect(cluster.split(',')).toHaveLength(101);
});

it('takes the records of a host for https and for http as one member', async () => {
  const zone = { '_etcd-server-ssl': ['m1.x:1', 'm2.x:1'], '_etcd-server': ['m2.x:2', 'm1.x:2'] };
  expect(await founders(zone, 'https://m1.x:1,http://m1.x:2')).toBe(
    '0=http://m2.x:2,0=https://m2.x:1,me=http://m1.x:2,me=https://m1.x:1',
  );
});

it.each([
  [{}, 'http://m1.x:1', 'lookup _etcd-server-ssl._tcp.x: no such host and lookup _etcd-server._tcp.x: no such host'],
  [{ '_etcd-server': all }, 'http://m1.x:99', 'cannot find local etcd member "me" in SRV records'],
  [{ '_etcd-server-ssl': all }, 'http://m1.x:2380', 'bootstrap at https://m1.x:2380 from DNS has scheme mismatch'],
  [{ '_etcd-server': all }, 'http://gone.x:1', 'cannot resolve --initial-advertise-peer-urls http://gone.x:1'],
])('refuses %j for %s', async (zone, advertised, message) => {
  await expect(founders(zone, advertised)).rejects.toThrow(message);
});

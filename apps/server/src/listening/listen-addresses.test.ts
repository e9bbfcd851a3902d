import { expect, it } from 'vitest';
import { parseEtcdUrls } from '../config/etcd-url.ts';
import { listenAddresses } from './listen-addresses.ts';

it('0.0.0.0 includes IPv6 unless another URL claims the port there', async () => {
  const ipv4Only = async (list: string) => {
    const urls = parseEtcdUrls(list);
    const [first] = await listenAddresses(urls[0] as (typeof urls)[0], false, urls);
    return first && 'port' in first && first.ipv4Only;
  };
  expect(await ipv4Only('http://0.0.0.0:2379')).toBe(false);
  expect(await ipv4Only('http://0.0.0.0:2379,http://[::1]:2381')).toBe(false);
  expect(await ipv4Only('http://0.0.0.0:2379,http://[::1]:2379')).toBe(true);
});

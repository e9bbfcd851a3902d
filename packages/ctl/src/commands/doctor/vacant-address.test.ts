import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it } from 'vitest';
import { isVacantAddress } from './vacant-address.ts';

it('an address of this machine is vacant only while nothing listens at it, and only Linux tells', async () => {
  const isLinux = process.platform === 'linux';
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  expect(await isVacantAddress(`http://127.0.0.1:${port}`)).toBe(false);
  expect(await isVacantAddress(`https://localhost:${port}`)).toBe(false);
  expect(await isVacantAddress(`http://127.0.0.2:${port}`)).toBe(isLinux);
  await once(server.close(), 'close');
  expect(await isVacantAddress(`http://127.0.0.1:${port}`)).toBe(isLinux);
  expect(await isVacantAddress(`http://192.0.2.1:${port}`)).toBe(false);
  expect(await isVacantAddress(`unix://127.0.0.1:${port}`)).toBe(false);
});

import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { identify } from '@quorate/grpc-server/internal';
import type { Member } from '@quorate/member';
import { expect, it } from 'vitest';
import { databaseRequests } from './database-request.ts';

const memberWith = (isEnabled: boolean) =>
  ({ state: { auth: { isEnabled } }, databaseFor: async () => 'the database' }) as unknown as Member;

const ask = (hasAuthentication: boolean, socket: Socket) =>
  databaseRequests({}, memberWith(hasAuthentication)).database?.({ memberId: 2n, indexMin: 0 }, {
    socket: { socket },
  } as unknown as IncomingMessage);

it('with authentication on, only a peer with a verified certificate gets the database', async () => {
  const tls = (isVerified: boolean) => {
    const socket = new TLSSocket(new Socket());
    identify(socket, isVerified ? ({} as X509Certificate) : undefined);
    return socket;
  };
  const refusal = { peerStatus: 403, message: expect.stringContaining('--peer-client-cert-auth') };
  await expect(ask(true, new Socket())).rejects.toMatchObject(refusal);
  await expect(ask(true, tls(false))).rejects.toMatchObject(refusal);
  expect(await ask(true, tls(true))).toBe('the database');
  expect(await ask(false, new Socket())).toBe('the database');
});

it('with --auto-repair=false nobody gets it', () => {
  expect(databaseRequests({ autoRepair: false }, memberWith(false))).toEqual({});
});

import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { PeerConnections } from './peer-connections.ts';

let port = 0;

function socketFrom(remoteAddress: string): Socket {
  const socket = Object.assign(new EventEmitter(), { remoteAddress, remotePort: ++port, destroyed: false });
  const destroy = () => {
    socket.destroyed = true;
    socket.emit('close');
  };
  return Object.assign(socket, { destroy }) as unknown as Socket;
}

it('unidentified connections are closed for new ones, those of members are kept', () => {
  let full = 0;
  const connections = new PeerConnections(() => full++, 4);
  const member = socketFrom('10.0.0.1');
  connections.add(member);
  // The request arrives on the TLS socket, which is a different object with the same port.
  connections.recognise({ remoteAddress: '10.0.0.1', remotePort: member.remotePort } as Socket);
  const newcomer = socketFrom('10.0.0.2');
  connections.add(newcomer);
  const strangers = Array.from({ length: 50 }, () => socketFrom('10.0.0.9'));
  for (const stranger of strangers) connections.add(stranger);
  expect(member.destroyed).toBe(false);
  expect(newcomer.destroyed).toBe(false);
  expect(strangers.findIndex((stranger) => !stranger.destroyed)).toBe(48);
  expect(full).toBe(48);
});

it('if members have too many connections, the newest is closed', () => {
  const connections = new PeerConnections(() => {}, 1);
  const [first, second] = [socketFrom('10.0.0.1'), socketFrom('10.0.0.1')];
  connections.add(first);
  connections.recognise(first);
  connections.add(second);
  expect([first.destroyed, second.destroyed]).toEqual([false, true]);
});

it('further connections from the address of a member stay open as long as clients could have them', () => {
  let free = 20;
  const connections = new PeerConnections(
    () => {},
    2,
    () => free-- > 0,
  );
  const sockets = ['10.0.0.1', '10.0.0.9', '10.0.0.9', ...Array(21).fill('10.0.0.1')].map(socketFrom);
  for (const socket of sockets) {
    connections.add(socket);
    connections.recognise(sockets[0] as Socket);
  }
  expect(sockets.flatMap(({ destroyed }, at) => (destroyed ? [at] : []))).toEqual([1, 2]);
  connections.close();
  expect(sockets.every(({ destroyed }) => destroyed)).toBe(true);
});

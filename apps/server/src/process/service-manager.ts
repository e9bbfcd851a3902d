import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { loadFfi } from '@quorate/node-ports/process';
import type { Logger } from '@quorate/ports';

/** The states that can be reported to a service manager; see sd_notify(3). */
export type ServiceState = 'READY=1' | 'STOPPING=1';

/** Linux constants: AF_UNIX, SOCK_DGRAM and MSG_DONTWAIT. */
const unixFamily = 1;
const datagramType = 2;
const doNotWait = 0x40;

/** Time limit for systemd-notify in milliseconds, so that it cannot delay a stop for long. */
const commandTimeoutMs = 2_000;

/**
 * Reports the server's state to the service manager, if it expects that. systemd does for units with `Type=notify`, and
 * Podman for its containers. Never rejects; failures are logged.
 */
export async function notifyServiceManager(
  state: ServiceState,
  environment: NodeJS.ProcessEnv,
  logger: Logger,
): Promise<void> {
  const address = environment.NOTIFY_SOCKET;
  if (!address) return;
  logger.info('notifying init daemon', { state });
  try {
    await sendDatagram(address, state).catch(() => runSystemdNotify(address, state));
    logger.info('successfully notified init daemon', { state });
  } catch (error) {
    logger.error('failed to notify systemd', { state, 'notify-socket': address, error });
  }
}

/**
 * Sends a datagram to a unix socket; a leading `@` means an abstract socket. Node does not support datagrams on unix
 * sockets, so this calls the C library through `node:ffi`. A child process could not do this, because systemd by
 * default only accepts messages from the main process of a unit.
 */
async function sendDatagram(address: string, text: string): Promise<void> {
  using library = loadFfi()?.dlopen(null, {
    socket: { arguments: ['i32', 'i32', 'i32'], return: 'i32' },
    sendto: { arguments: ['i32', 'buffer', 'u64', 'i32', 'buffer', 'u32'], return: 'i64' },
    close: { arguments: ['i32'], return: 'i32' },
  });
  if (library === undefined) throw new Error('this version of Node cannot call the C library');
  const { socket, sendto, close } = library.functions;
  const path = Buffer.from(address.replace(/^@/, '\0'));
  const target = Buffer.concat([new Uint8Array(Uint16Array.of(unixFamily).buffer), path]);
  const message = Buffer.from(text);
  const descriptor = socket(unixFamily, datagramType, 0);
  const sent = sendto(descriptor, message, BigInt(message.length), doNotWait, target, target.length);
  close(descriptor);
  if (Number(sent) !== message.length) throw new Error(`cannot send to ${address}`);
}

/**
 * For a Node without `node:ffi`, such as 26.0. systemd only accepts this if the unit sets `NotifyAccess=all` or the
 * process runs as root.
 */
async function runSystemdNotify(address: string, text: string): Promise<void> {
  const env = { PATH: process.env.PATH ?? '/usr/bin:/bin', NOTIFY_SOCKET: address };
  await promisify(execFile)('systemd-notify', ['--no-block', text], { env, timeout: commandTimeoutMs });
}

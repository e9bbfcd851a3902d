import { createServer } from 'node:net';

/**
 * The port range for these tests. Nothing on a Debian machine listens there, and the system does not use it for
 * outgoing connections. Tests with fixed ports, also those of earlier releases, have theirs above it.
 */
const firstPort = 13_000;
const endPort = 21_000;

let next = firstPort + Math.floor(Math.random() * (endPort - firstPort));

/**
 * Finds a free TCP port on loopback. No other test on this machine gets the same port while this process runs, so the
 * program that will use it may start late or restart.
 */
export async function freePort(): Promise<number> {
  for (let attempt = firstPort; attempt < endPort; attempt++) {
    const port = next;
    next = port + 1 < endPort ? port + 1 : firstPort;
    if ((await reserve(port)) && (await canListen(port))) return port;
  }
  throw new Error(`no free port from ${firstPort} to ${endPort - 1}`);
}

/**
 * Reserves a port by name with an abstract socket, which has no file. Linux gives the name to one process at a time and
 * frees it when the process ends.
 */
function reserve(port: number): Promise<boolean> {
  if (process.platform !== 'linux') return Promise.resolve(true);
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(`\0quorate-test-port-${port}`, () => resolve(true)).unref();
  });
}

function canListen(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}

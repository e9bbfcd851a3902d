import { setTimeout as sleep } from 'node:timers/promises';
import { addressesOf, isUnanswered } from '@quorate/go-net';
import { portMax, readUrl, withValidBrackets } from '@quorate/go-text';
import { RepeatedWarning } from '@quorate/ports';
import { ConnectionBudget, clientConnectionsMax } from '../compose/connection-limits.ts';
import { ConfigError } from '../config/config-error.ts';
import { flag } from '../config/flag-kind.ts';
import { listenHostsOf } from '../listening/listen-addresses.ts';
import { readProcessFacts } from '../process/proc-file.ts';
import { discoverEndpoints, discoveryFlags } from '../sub-command/discover-endpoints.ts';
import type { SubCommand } from '../sub-command/sub-command.ts';
import { type BackendAddress, Backends } from './backends.ts';
import { TcpGateway } from './tcp-gateway.ts';

const flags = {
  endpoints: flag.list('127.0.0.1:2379', 'Endpoints of the cluster.'),
  'listen-addr': flag.string('127.0.0.1:23790', 'Address to listen on.'),
  'retry-delay': flag.duration('1m', 'Time after which failed endpoints are tried again.'),
  ...discoveryFlags,
  'trusted-ca-file': flag.string('', 'CA that signs member certificates, to verify endpoints found through DNS.'),
};

/** `quorate gateway start`. */
export const gatewayCommand: SubCommand<typeof flags> = {
  name: 'gateway',
  about: 'start the gateway',
  flags,
  async start(values, log) {
    const listenAddress = splitAddress(values['listen-addr']);
    if (listenAddress === undefined) {
      throw new ConfigError(
        'invalid',
        `failed to validate listen address: ${values['listen-addr']} (--listen-addr takes host:port)`,
      );
    }
    const logger = log.named('tcp-gateway/tcp-gateway.ts');
    const discovered = await discoverEndpoints(values, values['trusted-ca-file'], logger);
    if (values['trusted-ca-file'] !== '' && (discovered === undefined || values['insecure-discovery'])) {
      logger.warn('--trusted-ca-file has no effect, because it only verifies endpoints that are found through DNS', {
        'what-to-do': 'the gateway passes TLS through: set the TLS flags of the members and their clients',
      });
    }
    const addresses = discovered ?? values.endpoints.map(toBackendAddress);
    const listenHosts = await resolveListenHost(listenAddress.host);
    const checks = addresses.map((each) => refuseItself(each, listenHosts, listenAddress.port, values['listen-addr']));
    await Promise.race([Promise.all(checks), sleep(namesMsMax, undefined, { ref: false })]);
    const gateway = new TcpGateway({
      backends: new Backends(addresses, Math.random),
      retryDelayMs: values['retry-delay'],
      admit: connectionBudget((fields) => logger.warn('rejected connection on client endpoint', fields)).admit,
      logger,
    });
    for (const host of listenHosts) await gateway.listen({ host, port: listenAddress.port });
    logger.info('ready to proxy client requests', { endpoints: addresses.map(({ host, port }) => `${host}:${port}`) });
    return { ready: Promise.resolve(), stop: () => gateway.close() };
  },
};

/** How long the start waits for the names of the endpoints, in milliseconds. It only checks them. */
const namesMsMax = 2_000;

/** Splits `host:port`. An empty host means every address of the machine. */
function splitAddress(text: string): { host: string; port: number } | undefined {
  const url = readUrl(withValidBrackets(`http://${text.trim()}`));
  if (typeof url === 'string' || url.refusal || url.port > portMax || /:\s*$|@/.test(text)) return undefined;
  return { host: url.host, port: url.port };
}

/** A TCP gateway only needs the address, so a scheme is dropped. */
function toBackendAddress(endpoint: string): BackendAddress {
  const address = splitAddress(endpoint.replace(/^https?:\/\//i, ''));
  if (address === undefined) throw new ConfigError('invalid', `error parsing endpoint "${endpoint}"`);
  return { ...address, priority: 0, weight: 0 };
}

function resolveListenHost(host: string): Promise<readonly string[]> {
  return listenHostsOf(host || '::').catch(() => {
    throw new ConfigError('invalid', `failed to resolve listen host: ${host}`);
  });
}

/** A gateway that connects to itself would forward connections in a loop until there are no file descriptors left. */
async function refuseItself(
  { host, port }: BackendAddress,
  listenHosts: readonly string[],
  listenPort: number,
  listenText: string,
): Promise<void> {
  const found = await addressesOf(host || '::').catch((error): readonly string[] => {
    if (isUnanswered(error)) return [];
    throw new ConfigError('invalid', `failed to resolve endpoint host: ${host}`);
  });
  const own = found.find((address) => listenHosts.includes(address));
  if (port !== listenPort || own === undefined) return;
  throw new ConfigError(
    'invalid',
    `SRV or endpoint (${host}:${port}->${own}:${port}) should not resolve to the gateway listen addr (${listenText})`,
  );
}

/** Each client needs two file descriptors: one for its own connection and one for the connection to the endpoint. */
function connectionBudget(report: (fields: Readonly<Record<string, unknown>>) => void): ConnectionBudget {
  const filesMax = clientConnectionsMax(readProcessFacts().openFilesMax);
  const limit = filesMax === undefined ? undefined : Math.floor(filesMax / 2);
  const rejections = new RepeatedWarning((count) =>
    report({ error: 'the limit on open files allows no more connections: raise it (ulimit -n)', limit, count }),
  );
  return new ConnectionBudget(limit, () => rejections.add());
}

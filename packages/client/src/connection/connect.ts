import { delayMsMax, type EndpointAddress, repeat, type Timer, urlsOfVoters } from '@quorate/client-core';
import { missingNetworkFlags, needsFlags } from '@quorate/go-net';
import { serverNameOf } from '@quorate/go-text';
import { services } from '@quorate/protocol';
import { invalidArgument } from '../errors/local-errors.ts';
import { notice } from './call-events.ts';
import { checkOptions } from './check-options.ts';
import type { ClientOptions } from './client-options.ts';
import { type ClientMachine, hostMachine } from './endpoint.ts';
import { parseEndpoint } from './endpoint-address.ts';
import { EndpointSet } from './endpoint-set.ts';
import { nameOfAddress, TlsSource } from './tls-source.ts';
import { Transport } from './transport.ts';

const callTimeoutMsDefault = 30_000;
const attemptsMaxDefault = 100;

/** etcd closes connections that send keepalive pings more often than every 5 s. */
const keepaliveIntervalMsDefault = 10_000;
const keepaliveTimeoutMsDefault = 3_000;

/** The Go client's default: slightly more than the largest request etcd accepts by default. */
const sendBytesMaxDefault = 2 * 1024 * 1024;
const receiveBytesMaxDefault = 2 ** 31 - 1;

/** Pauses between connection attempts. An endpoint that is back is noticed within a second. */
const reconnectMsMin = 50;
const reconnectMsMax = 1_000;

/**
 * Flow-control window of a connection and of a stream. With HTTP/2's default of 64 KiB, large responses would stall for
 * a round trip again and again.
 */
const flowControlWindowBytes = 4 * 1024 * 1024;

/** The connection behind a client. */
export interface Connection {
  readonly transport: Transport;
  readonly close: () => void;
}

/** Sets up endpoints, TLS and the transport. The first call connects. */
export function createConnection(options: ClientOptions): Connection {
  return createConnectionOn(hostMachine, options);
}

/** The same with another clock, randomness and network. */
export function createConnectionOn(machine: ClientMachine, options: ClientOptions): Connection {
  const names = checkOptions(options);
  const flags = missingNetworkFlags(names.map((name) => parseEndpoint(name, false).host));
  if (flags.length > 0) throw invalidArgument(needsFlags('the client', flags));
  const tls = new TlsSource(options.tls ?? {}, () => endpoints.renew());
  const endpoints = new EndpointSet(
    names,
    options.tls !== undefined,
    {
      credentials: (address) => tls.credentials(address),
      options: (address) => channelOptions(options, address),
    },
    machine,
  );
  const transport = new Transport({
    runtime: machine,
    endpoints,
    credentials: options.credentials,
    callTimeoutMs: options.callTimeoutMs ?? callTimeoutMsDefault,
    connectTimeoutMs: options.connectTimeoutMs,
    attemptsMax: options.attemptsMax ?? attemptsMaxDefault,
    authenticate: async (transport, name, password) => {
      const request = { name, password };
      return (await transport.unary(services['etcdserverpb.Auth'].Authenticate, request, 'read')).token;
    },
  });
  const syncing =
    options.autoSyncIntervalMs === undefined ? undefined : keepInSync(transport, options.autoSyncIntervalMs);
  return {
    transport,
    close: () => {
      syncing?.cancel();
      tls.close();
      transport.close();
    },
  };
}

/**
 * Replaces the endpoints with the client URLs of the voting members. Learners are left out because they reject most
 * requests.
 */
export async function syncEndpoints(transport: Transport, options = {}): Promise<readonly string[]> {
  const method = services['etcdserverpb.Cluster'].MemberList;
  const { members } = await transport.unary(method, { linearizable: true }, 'read', options);
  const names = urlsOfVoters(members);
  if (names.length > 0) {
    transport.endpoints.replace(names);
    notice({ type: 'endpoints', endpoints: names });
  }
  return transport.endpoints.names;
}

function keepInSync(transport: Transport, intervalMs: number): Timer {
  // On failure the endpoints stay as they are, and the next interval tries again.
  const sync = () => void syncEndpoints(transport, { timeoutMs: intervalMs }).catch(() => undefined);
  return repeat(intervalMs, sync, transport.runtime.clock);
}

function channelOptions(options: ClientOptions, { host, target }: EndpointAddress): Record<string, string | number> {
  const given = options.tls?.serverName;
  return {
    'grpc.keepalive_time_ms': options.keepaliveIntervalMs ?? keepaliveIntervalMsDefault,
    'grpc.keepalive_timeout_ms': Math.min(options.keepaliveTimeoutMs ?? keepaliveTimeoutMsDefault, delayMsMax),
    'grpc.max_send_message_length': options.sendBytesMax ?? sendBytesMaxDefault,
    'grpc.max_receive_message_length': options.receiveBytesMax ?? receiveBytesMaxDefault,
    'grpc.initial_reconnect_backoff_ms': reconnectMsMin,
    'grpc.max_reconnect_backoff_ms': reconnectMsMax,
    'grpc-node.flow_control_window': flowControlWindowBytes,
    // Each client has its own connections, which close with it.
    'grpc.use_local_subchannel_pool': 1,
    'grpc.service_config_disable_resolution': 1,
    // Looks the name up again whenever connecting fails, because a restarted pod has a new address.
    'grpc.dns_min_time_between_resolutions_ms': reconnectMsMin,
    // Its rules differ from those of etcd's tools: see proxy.ts.
    'grpc.enable_http_proxy': 0,
    'grpc.ssl_target_name_override': serverNameOf(given || host || 'localhost') || nameOfAddress,
    // The zone of an IPv6 address means nothing to the server.
    'grpc.default_authority': given || (host ? target.replace(/%.*\]/, ']') : 'localhost'),
  };
}

import { flag } from '../config/flag-kind.ts';
import { discoveryFlags } from '../sub-command/discover-endpoints.ts';
import type { ValuesOf } from '../sub-command/sub-command.ts';

export const defaultAddress = '127.0.0.1:23790';

/** The flags of `quorate grpc-proxy start`; they are the same as etcd's. */
export const proxyFlags = {
  'listen-addr': flag.string(defaultAddress, 'Address to listen on.'),
  endpoints: flag.list('127.0.0.1:2379', 'Endpoints of the cluster.'),
  'endpoints-auto-sync-interval': flag.duration(
    '0s',
    'Interval for refreshing the endpoints from the member list; 0 disables it.',
  ),
  ...discoveryFlags,
  'metrics-addr': flag.urls('', 'Additional URL that serves /health and /metrics.'),
  'advertise-client-url': flag.string(defaultAddress, 'Address to advertise to clients.'),
  'resolver-prefix': flag.string('', 'Key prefix under which the proxies of a cluster register.'),
  'resolver-ttl': flag.signed(0, 'Seconds after which the registration of a stopped proxy expires.'),
  namespace: flag.string('', 'Prefix added to every key.'),
  'enable-pprof': flag.boolean(false, 'Serve profiles under /debug/pprof.'),
  'data-dir': flag.string('default.proxy', 'Directory for the certificate that --auto-tls generates.'),
  'max-send-bytes': flag.bytes(1_572_864, 'Maximum size in bytes of messages sent to members.'),
  'max-recv-bytes': flag.bytes(2_147_483_647, 'Maximum size in bytes of messages received from members.'),
  'dial-keepalive-time': flag.duration(
    '6s',
    'Interval between pings that detect an unresponsive member; 0 disables them.',
  ),
  'dial-keepalive-timeout': flag.duration('4s', 'Time a member has to respond to a ping; 0 disables pings.'),
  'permit-without-stream': flag.boolean(false, 'Ping members even when no calls are in progress.'),
  'grpc-keepalive-min-time': flag.duration('5s', 'Disconnect clients that ping more often than this.'),
  'grpc-keepalive-interval': flag.duration('2h', 'Idle time after which a client is pinged; 0 disables pings.'),
  'grpc-keepalive-timeout': flag.duration('20s', 'Time a client has to respond to a ping; 0 disables pings.'),
  cert: flag.string('', 'Certificate presented to members; its common name must be empty.'),
  key: flag.string('', 'Key of the certificate in --cert.'),
  cacert: flag.string('', 'CA that signs member certificates.'),
  'insecure-skip-tls-verify': flag.boolean(false, 'Do not verify member certificates (for tests).'),
  'cert-file': flag.string('', 'Certificate presented to clients.'),
  'key-file': flag.string('', 'Key of the certificate in --cert-file.'),
  'trusted-ca-file': flag.string('', 'CA that signs client certificates; if set, clients must present one.'),
  'client-crl-file': flag.string('', 'List of revoked client certificates.'),
  'auto-tls': flag.boolean(false, 'Serve clients with a self-signed certificate that this proxy generates.'),
  'self-signed-cert-validity': flag.unsigned(1, 'Validity in years of the certificate that --auto-tls generates.'),
  'listen-cipher-suites': flag.list('', 'TLS 1.2 cipher suites for clients, by their IANA names.'),
  'tls-min-version': flag.string('TLS1.2', 'Minimum TLS version for clients: TLS1.2 or TLS1.3.'),
  'tls-max-version': flag.string('', 'Maximum TLS version for clients; the newest supported if empty.'),
  'experimental-serializable-ordering': flag.boolean(
    false,
    'Never serve a serializable read from an older revision than the one before.',
  ),
  'experimental-leasing-prefix': flag.string(
    '',
    'Key prefix for leases that let a proxy serve linearizable reads from its cache.',
  ),
  'experimental-enable-grpc-logging': flag.boolean(false, 'Log every request.'),
  'max-concurrent-streams': flag.uint32(
    0xffff_ffff,
    'Maximum number of open streams on a client connection; 0 and values above 20000 mean 20000.',
  ),
  debug: flag.boolean(false, 'Log at level debug.'),
};

export type ProxyValues = ValuesOf<typeof proxyFlags>;

import type { Credentials } from '@quorate/client-core';

/** Certificates and key in PEM format. */
export interface TlsMaterial {
  /** CA certificates that servers are verified against. Defaults to those that the machine trusts. */
  readonly ca?: Uint8Array | string | undefined;
  /** The client's own certificate for mutual TLS. Requires `key`. */
  readonly cert?: Uint8Array | string | undefined;
  readonly key?: Uint8Array | string | undefined;
}

/** The same certificates and key, read from files. Changed files are reloaded. */
export interface TlsFiles {
  readonly caFile?: string | undefined;
  readonly certFile?: string | undefined;
  readonly keyFile?: string | undefined;
}

/** TLS settings for `https` endpoints. */
export type TlsOptions = TlsMaterial &
  TlsFiles & {
    /** The name to expect in the server's certificate, instead of the endpoint's host. */
    readonly serverName?: string | undefined;
    /** Accept any server certificate. For experiments only: the connection is open to interception. */
    readonly insecureSkipVerify?: boolean | undefined;
    /** How often to check the files for changes, in milliseconds. Defaults to 10 000; 0 for never. */
    readonly reloadIntervalMs?: number | undefined;
  };

export type { Credentials };

export interface ClientOptions {
  /** `http://host:port`, `https://host:port`, `host:port` or `unix:///path`; at least one. */
  readonly endpoints: string | readonly string[];
  readonly tls?: TlsOptions | undefined;
  readonly credentials?: Credentials | undefined;
  /** Time limit for a call including its retries, in milliseconds. Defaults to 30 000. `Infinity` for no limit. */
  readonly callTimeoutMs?: number | undefined;
  /**
   * How long a call waits for a connected endpoint before it fails with `unreachable`, in milliseconds. By default, as
   * long as the call may take. Watches and leases that are kept alive keep trying in any case.
   */
  readonly connectTimeoutMs?: number | undefined;
  /** Interval between the keepalive pings sent to the server, in milliseconds. Defaults to 10 000. */
  readonly keepaliveIntervalMs?: number | undefined;
  /**
   * How long to wait for the reply to a keepalive ping, in milliseconds. Defaults to 3000. A connection is considered
   * dead only if nothing at all has arrived for the interval and this time together.
   */
  readonly keepaliveTimeoutMs?: number | undefined;
  /**
   * How often to replace the endpoints with those of the cluster's members, in milliseconds. Off by default, and with
   * 0.
   */
  readonly autoSyncIntervalMs?: number | undefined;
  /** Maximum size of a message sent, in bytes. Defaults to 2 MiB. */
  readonly sendBytesMax?: number | undefined;
  /** Maximum size of a message received, in bytes. Defaults to 2 GiB - 1. */
  readonly receiveBytesMax?: number | undefined;
  /** Maximum number of attempts for a call, including the first. Defaults to 100. */
  readonly attemptsMax?: number | undefined;
}

import { type EndpointAddress, readEndpoint } from '@quorate/client-core';
import { type Logger, silentLogger } from '@quorate/ports';
import type { DiscoveryService } from '../config/discovery-settings.ts';
import { ClientTls } from '../tls/client-tls.ts';
import { Upstream } from '../upstream/upstream.ts';

/** etcd closes connections that send pings more often than every 5 s. */
const keepaliveMsMin = 10_000;

/** Registrations are short, so a service that sends more than this is not a discovery service. */
const messageBytesMax = 4 * 1024 * 1024;

/** Reads the certificates for the discovery service. Throws if they are invalid. */
export function serviceTls(service: DiscoveryService, logger: Logger): ClientTls {
  const { certFile, keyFile, trustedCaFile } = service;
  const limits = { crlFile: '', cipherSuites: [], minVersion: 'TLS1.2', maxVersion: 'TLS1.3' } as const;
  const trustAnyServer = service.insecureSkipTlsVerify;
  try {
    return new ClientTls({ sources: { certFile, keyFile, trustedCaFile, ...limits }, trustAnyServer }, logger);
  } catch (error) {
    throw new Error(`TLS cannot be set up: ${error instanceof Error ? error.message : String(error)}`, {
      cause: error,
    });
  }
}

/** Connects to the discovery service. Throws if an endpoint is invalid. */
export function connectService(service: DiscoveryService, tls: ClientTls): Upstream {
  const settings = {
    tls: () => tls.options(),
    connectMs: service.dialTimeoutMs,
    keepaliveMs: Math.max(service.keepaliveTimeMs, keepaliveMsMin),
    keepaliveTimeoutMs: service.keepaliveTimeoutMs,
    pingsIdle: false,
    // The errors of the requests give the reasons.
    logger: silentLogger,
  };
  const addresses = service.endpoints.map((name) => addressOf(name, usesTls(service)));
  return new Upstream(addresses, settings, { sendBytesMax: messageBytesMax, receiveBytesMax: messageBytesMax });
}

/** Whether endpoints without a scheme use TLS. */
function usesTls({ insecureTransport, certFile, keyFile, trustedCaFile }: DiscoveryService): boolean {
  return !insecureTransport || `${certFile}${keyFile}${trustedCaFile}` !== '';
}

function addressOf(name: string, hasTls: boolean): EndpointAddress {
  const address = readEndpoint(name, hasTls);
  if (typeof address !== 'string') return address;
  throw new Error(`"${name}" is not a valid endpoint: ${address}`);
}

export { Authorities } from './certificates/authorities/authorities.ts';
export { authoritiesIn, usableAuthoritiesIn } from './certificates/authorities/authorities-in.ts';
export { CertificateError } from './certificates/chain/certificate-error.ts';
export { checkServerName, listsHost } from './certificates/chain/check-server-name.ts';
export { verifyChain } from './certificates/chain/verify-chain.ts';
export { allowShortKeys } from './certificates/connection/allow-short-keys.ts';
export { checkKeyPair } from './certificates/connection/check-key-pair.ts';
export { tls13Suites, withChosenOptions } from './certificates/connection/chosen-options.ts';
export { connectTls, serverProblem, type TlsConnectOptions } from './certificates/connection/connect-tls.ts';
export { DeferringTlsServer } from './certificates/connection/deferring-tls-server.ts';
export { presentedCertificates } from './certificates/connection/presented-certificates.ts';
export { refuseClient } from './certificates/connection/refuse-client.ts';
export { TlsAgent } from './certificates/connection/tls-agent.ts';
export { tlsErrorText } from './certificates/connection/tls-error-text.ts';
export {
  createCertificate,
  type Issuer,
  type KeyPair,
  nameOf,
  signatureAlgorithm,
  signElement,
  toPem,
} from './certificates/der/create-certificate.ts';
export { der, derTime, derUnsigned, tag } from './certificates/der/der.ts';
export { type DerElement, readDer, readSequence } from './certificates/der/read-der.ts';
export { type Expiry, expiriesIn, expiryOf } from './certificates/expiry.ts';
export { bytesOf, type PemBlock, pemBlocks, pemFileProblem, tidyPem } from './certificates/pem.ts';
export { proxyUrlFor } from './certificates/proxy-url.ts';
export { normalizeSerial, type RevokedSerials, readRevocationLists } from './certificates/revocation-list.ts';
export { type ClientEndpoint, discoverClientEndpoints } from './discovery/client-endpoints.ts';
export { DiscoveryError } from './discovery/discovery-error.ts';
export { expectedServerName } from './discovery/expected-server-name.ts';
export { addressesOf, namesOf } from './discovery/names/addresses-of.ts';
export { lookUpHost, replaceNodeLookups } from './discovery/names/look-up-host.ts';
export { isUnanswered } from './discovery/names/lookup-error.ts';
export { awaitAddresses, respellUrls } from './discovery/names/respell-urls.ts';
export { lookUpService } from './discovery/service-records.ts';
export type { SrvLookup } from './discovery/srv-lookup.ts';
export { validateSecureEndpoints } from './discovery/validate-secure-endpoints.ts';
export { isDenied, missingNetworkFlags, needsFlags } from './node-permissions.ts';

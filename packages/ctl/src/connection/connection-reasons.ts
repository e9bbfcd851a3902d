type Cause = readonly [said: RegExp, cause: string];

/** No further attempt gets past these. */
const certificateCauses: readonly Cause[] = [
  [
    /signed by unknown authority/,
    "the server's certificate is signed by an authority that this machine does not trust; see --cacert",
  ],
  [/alert certificate required/, 'the server asks for a client certificate; see --cert and --key'],
  [
    /alert (bad certificate|unknown ca|certificate expired)/,
    "the server does not accept the client's certificate; see --cert and --key",
  ],
];

/** Messages of the client's libraries about failed connections, and what they mean for the user. */
const causes: readonly Cause[] = [
  ...certificateCauses,
  [
    /closed the connection after the TLS handshake/,
    "the server closed the connection after the TLS handshake. It may not accept the client's certificate: see --cert and --key, and the server's log",
  ],
  [
    /disconnected before secure TLS connection|wrong version number|packet length too long/,
    'the server probably does not speak TLS; use http:// instead',
  ],
  [/ECONNREFUSED/, 'connection refused. Is a member running there? See --endpoints'],
  [
    /^Protocol error/,
    'the server does not speak gRPC. Is this a port for clients? Members use 2379 for clients and 2380 among themselves',
  ],
  [
    /^Deadline exceeded/,
    'no response in time. Is a member running there, with most of its cluster? See --endpoints, --command-timeout',
  ],
];

/**
 * The only message that grpc-js has if the other side closes the connection before it speaks HTTP/2, as TLS servers do
 * with plaintext clients.
 */
const closedAtOnce = /^Failed to connect/;

/**
 * A hint on what to check if there is no response, with the cause for each endpoint where it is known.
 *
 * @param reasons the client's reasons, one line per endpoint, as `endpoint: reason`
 */
export function noResponseFrom(endpoints: readonly string[], reasons = ''): string {
  const known = connectionReasons(reasons);
  if (known.length > 0) return known.map((reason) => `No response from ${reason}.`).join('\n');
  return `No response from ${endpoints.join(', ')} in time. If a member is running there, the request may need longer (see --command-timeout), or the cluster has no leader (see \`endpoint status\`).`;
}

/** Whether a hint of {@link noResponseFrom} says that one side does not accept the other's certificate. */
export function needsOtherCertificates(hint: string): boolean {
  return certificateCauses.some(([, cause]) => hint.includes(cause));
}

function connectionReasons(reasons: string): string[] {
  return reasons
    .replace(/\s*\n\s*(?=\(|\. Resolution)/g, ' ')
    .split('\n')
    .filter((reason) => reason !== '')
    .map((reason) => {
      const [, endpoint = '', said = reason] = /^(.*?): (.*)$/.exec(reason) ?? [];
      return `${endpoint}: ${causeOf(endpoint, withoutNoise(said))}`;
    });
}

function causeOf(endpoint: string, said: string): string {
  if (closedAtOnce.test(said) && !/^(https|unixs):/.test(endpoint)) {
    return 'the server closed the connection. It probably speaks TLS; use https:// instead';
  }
  return causes.find(([pattern]) => pattern.test(said))?.[1] ?? said;
}

/** Removes the parts of library messages that do not help the user. */
function withoutNoise(said: string): string {
  return said
    .replace(/No connection established\. Last error: (Error: )?/, '')
    .replace(/\s*\.? *Resolution note:.*$/, '')
    .replace(/\s*\(\d{4}-\d\d-\d\dT[^)]*\)$/, '')
    .replace(/[0-9A-F]+:error:[0-9A-F]+:[^:]*:[^:]*:([^:]*):.*$/, '$1');
}

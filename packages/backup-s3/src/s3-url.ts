import { BackupError } from '@quorate/backup';

export interface S3Location {
  readonly bucket: string;
  /** Empty, or ends with `/`. */
  readonly prefix: string;
  /** The service, if it is not AWS itself. */
  readonly endpoint: string | undefined;
  readonly region: string | undefined;
  /** Whether requests name the bucket in the path or in the host name; missing if the URL does not say. */
  readonly pathStyle?: boolean;
}

const parameters = ['endpoint', 'region', 'path-style'];

const credentialsAdvice = 'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a credentials file';

/**
 * Reads `s3://BUCKET/PREFIX?endpoint=URL&region=NAME&path-style=BOOLEAN`. Anything else is refused, because a mistyped
 * endpoint would send the backups to AWS. Errors do not quote the URL, which may contain a secret.
 *
 * @throws BackupError `invalid-option`
 */
export function parseS3Url(text: string): S3Location {
  if (hasCredentials(text)) throw invalid(`must not contain credentials: ${credentialsAdvice}`);
  const url = URL.parse(text);
  if (url?.protocol !== 's3:' || url.hostname === '') throw invalid('is not of the form s3://bucket/prefix');
  if (url.port !== '')
    throw invalid('begins with a host and port: write s3://bucket/prefix?endpoint=https://host:port');
  if (/[&#;]endpoint=/.test(url.hostname + url.pathname + url.hash)) throw invalid('needs a ? before endpoint=');
  const values = parametersOf(url);
  const [endpoint, region, pathStyle] = parameters.map((name) => values.get(name));
  if (endpoint !== undefined) checkEndpoint(endpoint);
  if (region !== undefined && !/^[\w-]+$/.test(region)) throw invalid('has a region that is not a name like eu-west-1');
  if (pathStyle !== undefined && !/^(true|false)$/.test(pathStyle)) throw invalid('needs path-style=true or false');
  return {
    bucket: url.hostname,
    prefix: prefixOf(url),
    endpoint,
    region,
    ...(pathStyle === undefined ? {} : { pathStyle: pathStyle === 'true' }),
  };
}

/** A secret key may contain `/`, which hides it from a URL parser. A prefix may contain `@`. */
function hasCredentials(url: string): boolean {
  return /^\s*\w+:\/*([^/?:@]*|[^/?:@]*:.*)@/s.test(url);
}

function parametersOf({ searchParams }: URL): Map<string, string> {
  const values = new Map<string, string>();
  for (const [name, value] of searchParams) {
    if (/secret|key|token|password|credential/i.test(name)) {
      throw invalid(`must not contain credentials: ${credentialsAdvice}`);
    }
    if (!parameters.includes(name)) {
      const shown = /^[a-z_;-]{1,24}$/i.test(name) && value !== '' ? ` "${name}"` : '';
      throw invalid(`has an unknown parameter${shown}; it takes ${parameters.join(', ')}`);
    }
    if (values.has(name)) throw invalid(`has ${name} twice`);
    values.set(name, value);
  }
  return values;
}

function checkEndpoint(endpoint: string): void {
  if (hasCredentials(endpoint)) throw invalid(`must not contain credentials: ${credentialsAdvice}`);
  if (!/^https?:\/\/[^?]+$/i.test(endpoint) || !URL.canParse(endpoint)) {
    throw invalid('has an endpoint that is not of the form https://host or http://host:port');
  }
}

function prefixOf({ pathname }: URL): string {
  try {
    const path = decodeURIComponent(pathname).replace(/^\/+|\/+$/g, '');
    return path === '' ? '' : `${path}/`;
  } catch {
    throw invalid('has a malformed escape in its prefix: write % as %25');
  }
}

function invalid(problem: string): BackupError {
  return new BackupError('invalid-option', `the URL of the backup target ${problem}`);
}

import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { S3Client, type S3ClientConfig } from '@aws-sdk/client-s3';
import { getProfileName, loadSharedConfigFiles } from '@smithy/core/config';
import { S3Agent } from './s3-agent.ts';
import type { S3Location } from './s3-url.ts';
import { untilSilent } from './until-silent.ts';
import { verifyContainerCredentials } from './verify-container-credentials.ts';

/** Time limits for a connection and for silence on it, in milliseconds. */
const connectMsMax = 5_000;
const silenceMsMax = 10_000;

/**
 * Creates a client with the settings that AWS's command line would use. The client itself ignores some of them:
 * `AWS_DEFAULT_REGION`, the authorities and the addressing style.
 */
export async function createS3Client(location: S3Location): Promise<S3Client> {
  const { AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL, AWS_REGION, AWS_DEFAULT_REGION, AWS_CA_BUNDLE } = process.env;
  const { configFile, credentialsFile } = await loadSharedConfigFiles({ ignoreCache: true });
  const profile = { ...configFile[getProfileName({})], ...credentialsFile[getProfileName({})] };
  const { endpoint } = location;
  const profileEndpoint = configFile[`services.${profile.services}`]?.['s3.endpoint_url'] ?? profile.endpoint_url;
  const isElsewhere = Boolean(endpoint || AWS_ENDPOINT_URL_S3 || AWS_ENDPOINT_URL || profileEndpoint);
  // Many other services ignore the region, but the client needs one.
  const region = location.region || AWS_REGION || AWS_DEFAULT_REGION || profile.region || (isElsewhere && 'us-east-1');
  const style = profile['s3.addressing_style'];
  const bundle = AWS_CA_BUNDLE || profile.ca_bundle;
  const requestHandler = {
    connectionTimeout: connectMsMax,
    httpsAgent: new S3Agent(bundle ? await authoritiesIn(bundle) : undefined, connectMsMax),
  };
  const settings: S3ClientConfig & { readonly ignoreCache: boolean; readonly clientConfig: object } = {
    ...(endpoint ? { endpoint } : {}),
    ...(region ? { region } : {}),
    forcePathStyle: location.pathStyle ?? (style === 'path' || (style !== 'virtual' && isElsewhere)),
    // Segments have checksums of their own, and not every service knows those of AWS.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    requestHandler,
    // For the services that hand out credentials.
    clientConfig: { requestHandler: { ...requestHandler, socketTimeout: silenceMsMax } },
    // Files with credentials are read again by each client.
    ignoreCache: true,
  };
  verifyContainerCredentials();
  const client = new S3Client(settings);
  client.config.requestHandler = untilSilent(client.config.requestHandler, silenceMsMax);
  // AWS's directory buckets are the only ones that refuse MD5.
  if (!location.bucket.endsWith('--x-s3')) sendContentMd5(client);
  return client;
}

async function authoritiesIn(path: string): Promise<string> {
  const what = `the CA bundle ${path} (AWS_CA_BUNDLE or ca_bundle)`;
  const text = await readFile(path.replace(/^~(?=\/)/, homedir), 'utf8').catch((cause: Error) => {
    throw new Error(`${what} cannot be read: ${cause.message}`, { cause });
  });
  if (!text.includes('CERTIFICATE-----')) throw new Error(`${what} contains no certificate in PEM format`);
  return text;
}

/**
 * Buckets with Object Lock require a checksum for uploads, and all require one for deletions. `Content-MD5` is the one
 * that every service knows, and some refuse the others.
 */
function sendContentMd5(client: S3Client): void {
  client.middlewareStack.add(
    (next) => (args) => {
      const { headers, body } = args.request as { headers: Record<string, string>; body?: string | Uint8Array };
      if (body === undefined) return next(args);
      for (const name of Object.keys(headers)) if (/^x-amz-(sdk-)?checksum-/i.test(name)) delete headers[name];
      headers['content-md5'] = createHash('md5').update(body).digest('base64');
      return next(args);
    },
    // After the client has added its own checksum, and before it signs.
    { step: 'build', priority: 'low' },
  );
}

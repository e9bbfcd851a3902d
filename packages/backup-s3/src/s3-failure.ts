import type { S3ServiceException } from '@aws-sdk/client-s3';
import type { S3Location } from './s3-url.ts';

/** OpenSSL's codes for a certificate that no known authority has signed. */
const unknownAuthority = /SELF_SIGNED_CERT|UNABLE_TO_GET_ISSUER_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE/;

/** Responses without a body, such as those to HEAD, have no error that the client knows. */
export function describe(cause: unknown): { readonly name: string; readonly message: string } {
  if (!(cause instanceof Error)) return { name: 'Error', message: String(cause) };
  // A host with several addresses fails once for each.
  const all: Error[] = cause instanceof AggregateError ? cause.errors : [cause];
  // Node recommends a flag of its own, which the executables do not have.
  const message = all.map((each) => each.message.replace(/; if the root CA is installed locally.*/, '')).join(', ');
  const status = statusOf(cause);
  const isKnown = message !== '' && message !== 'UnknownError';
  return { name: cause.name, message: isKnown || status === undefined ? message : `HTTP status ${status}` };
}

/** Says why a request has failed, and which setting is wrong if the failure shows that. */
export function failureText(cause: unknown, location: S3Location, isListing: boolean): string {
  const { name, message } = describe(cause);
  const advice = cause instanceof Error ? adviceFor(cause, location, isListing) : undefined;
  return advice ? `${(message || name).replace(/\.$/, '')}. ${advice}` : message || name;
}

function adviceFor(error: Error, { bucket, endpoint }: S3Location, isListing: boolean): string | undefined {
  // The agent wraps the errors of a proxy.
  const codes = [error, error.cause].map((each) => (each as NodeJS.ErrnoException | undefined)?.code);
  if (unknownAuthority.test(codes.join())) {
    const { AWS_CA_BUNDLE: bundle } = process.env;
    return bundle
      ? `Add the certificate of its authority to ${bundle} (AWS_CA_BUNDLE)`
      : 'If it has a private authority, set AWS_CA_BUNDLE to the file with the certificate of that authority';
  }
  const path = URL.parse(endpoint || process.env.AWS_ENDPOINT_URL_S3 || process.env.AWS_ENDPOINT_URL || '')?.pathname;
  const isInPath = path?.split('/').includes(bucket) && (statusOf(error) ?? 0) >= 400;
  // The service then takes the second name of the bucket for that of an object.
  const isTwice = isListing && (error.name === 'NoSuchKey' || isInPath);
  return isTwice || error.message.includes(`${bucket}.${bucket}.`)
    ? `The endpoint must name only the service: take the bucket ${bucket} out of its host and its path`
    : undefined;
}

function statusOf(error: Error): number | undefined {
  return (error as Partial<S3ServiceException>).$metadata?.httpStatusCode;
}

import { createPrivateKey, createPublicKey, createSecretKey, type KeyObject } from 'node:crypto';
import { pemFileProblem, tidyPem } from '@quorate/go-net';

/** etcd's signing methods, with the type of key that each one needs; `oct` is a shared secret. */
const keyKinds = {
  HS: 'oct',
  RS: 'rsa',
  PS: 'rsa',
  ES: 'ec',
  EdDSA: 'ed25519',
} as const;

const curves: Readonly<Record<string, string>> = { ES256: 'prime256v1', ES384: 'secp384r1', ES512: 'secp521r1' };

/** Go refuses shorter RSA keys. */
const rsaBitsMin = 1024;

/** The salt and the hash of PS512 take 130 bytes. */
const ps512BitsMin = 1034;

/** A file with a key. The path is empty if none is given. */
export interface KeyFile {
  readonly path: string;
  readonly contents: Buffer;
}

/** Keys for tokens. Without `signing`, tokens can only be verified. */
export interface JwtKeys {
  readonly verifying: KeyObject;
  readonly signing: KeyObject | undefined;
}

/** Whether a name is one of etcd's signing methods, such as `RS256`. */
export function isSigningMethod(method: string): boolean {
  return /^(?:(?:HS|RS|PS|ES)(?:256|384|512)|EdDSA)$/.test(method);
}

/**
 * Reads the keys of a signing method from the contents of their files. Files are PEM, and a certificate is used for its
 * public key. For HS methods, the file is the secret itself. Throws errors with etcd's texts.
 */
export function jwtKeys(method: string, privateFile: KeyFile, publicFile: KeyFile): JwtKeys {
  const kind = method === 'EdDSA' ? keyKinds.EdDSA : keyKinds[method.slice(0, 2) as 'HS' | 'RS' | 'PS' | 'ES'];
  if (kind === 'oct') {
    if (privateFile.contents.length === 0) throw missingKey(privateFile);
    const secret = createSecretKey(privateFile.contents);
    return { verifying: secret, signing: secret };
  }
  const signing = readKey(privateFile, createPrivateKey);
  const given = readKey(publicFile, createPublicKey);
  const verifying = signing ? createPublicKey(signing) : given;
  if (!verifying) throw missingKey(privateFile, publicFile);
  if (verifying.asymmetricKeyType !== kind) {
    throw new Error(
      `auth: ${method} needs a key of type ${kind}, got ${verifying.asymmetricKeyType} in ${(signing ? privateFile : publicFile).path}`,
    );
  }
  if (given && !given.equals(verifying)) throw new Error("auth: public and private keys don't match");
  return { verifying, signing };
}

/** Why a key of the right type cannot be used with a method, if it cannot. */
export function keyProblem(method: string, key: KeyObject): string | undefined {
  const { modulusLength: bits = Number.POSITIVE_INFINITY, namedCurve } = key.asymmetricKeyDetails ?? {};
  const bitsMin = method === 'PS512' ? ps512BitsMin : rsaBitsMin;
  if (bits < bitsMin) return `${method} needs a key of at least ${bitsMin} bits, got ${bits}`;
  return namedCurve === curves[method] ? undefined : `${method} needs the curve ${curves[method]}, got ${namedCurve}`;
}

function missingKey(...files: KeyFile[]): Error {
  const empty = files.filter(({ path }) => path !== '').map(({ path }) => `: ${path} is empty`);
  return new Error(`auth: missing key data${empty.join('')}`);
}

function readKey({ path, contents }: KeyFile, create: (pem: Buffer) => KeyObject): KeyObject | undefined {
  try {
    return contents.length > 0 ? create(tidyPem(contents)) : undefined;
  } catch (cause) {
    const problem = pemFileProblem(path, contents) ?? `${path} has no usable key: ${(cause as Error).message}`;
    throw new Error(`auth: ${problem}`, { cause });
  }
}

import { generateKeyPairSync, type KeyObject, randomBytes, sign } from 'node:crypto';
import { nameOf, toPem } from '../der/create-certificate.ts';
import { der, derBits, derExplicit, derObjectId, derTime, derUnsigned, tag } from '../der/der.ts';

export const serverUse = '1.3.6.1.5.5.7.3.1';
export const clientUse = '1.3.6.1.5.5.7.3.2';

/** What a test certificate contains. By default, it is a leaf that is valid for a day, for all uses and 127.0.0.1. */
export interface Recipe {
  readonly name: string;
  /** Undefined for a self-signed one. */
  readonly issuer?: Made;
  readonly key?: KeyPair;
  readonly version?: 1 | 3;
  /** Days from now. */
  readonly from?: number;
  readonly to?: number;
  /** The basic constraints. `none` leaves them out. */
  readonly authority?: boolean | 'none';
  readonly pathLength?: number;
  /** The first byte of the key usage: digital signature 0x80, key encipherment 0x20, certificate signing 0x04. */
  readonly keyUsage?: number;
  readonly uses?: readonly string[];
  /** `DNS:name`, or nothing for an IP address of 127.0.0.1. An empty list leaves out the extension. */
  readonly hosts?: readonly string[];
  /** Further extensions, from `extension`. */
  readonly more?: readonly Buffer[];
  readonly hash?: 'sha1' | 'sha256';
  /** Changes the encoded certificate before it is signed. */
  readonly alter?: (unsigned: Buffer) => Buffer;
}

export interface KeyPair {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}

export interface Made extends KeyPair {
  readonly name: string;
  readonly serial: Buffer;
  readonly pem: string;
}

export const keys = {
  ec: (namedCurve = 'prime256v1') => generateKeyPairSync('ec', { namedCurve }),
  explicitCurve: () => generateKeyPairSync('ec', { namedCurve: 'prime256v1', paramEncoding: 'explicit' }),
  rsa: (modulusLength: number) => generateKeyPairSync('rsa', { modulusLength }),
  ed25519: () => generateKeyPairSync('ed25519'),
} as const;

const yes = der(tag.boolean, Buffer.from([0xff]));
const dayMs = 86_400_000;

export function extension(id: string, value: Buffer, isCritical = false): Buffer {
  const critical = isCritical ? yes : Buffer.alloc(0);
  return der(tag.sequence, derObjectId(id), critical, der(tag.octetString, value));
}

/** A subtree of the name constraints. `[0]` holds those that are permitted, `[1]` those that are excluded. */
export function constraints(kind: 'permitted' | 'excluded', ...names: readonly Buffer[]): Buffer {
  const subtrees = derExplicit(kind === 'permitted' ? 0 : 1, ...names.map((name) => der(tag.sequence, name)));
  return extension('2.5.29.30', der(tag.sequence, subtrees), true);
}

export const general = {
  host: (name: string) => der(0x82, Buffer.from(name)),
  address: (...bytes: readonly number[]) => der(0x87, Buffer.from(bytes)),
  email: (address: string) => der(0x81, Buffer.from(address)),
  uri: (uri: string) => der(0x86, Buffer.from(uri)),
} as const;

/** The extension with alternative names of any kind. Use it with `hosts: []`. */
export function alternativeNames(...names: readonly Buffer[]): Buffer {
  return extension('2.5.29.17', der(tag.sequence, ...names));
}

/** Creates a certificate in which anything may be wrong. */
export function makeCertificate(recipe: Recipe): Made {
  const { name, issuer, key = keys.ec(), version = 3, from = -1, to = 1, hash = 'sha256' } = recipe;
  const signer = issuer?.privateKey ?? key.privateKey;
  const serial = Buffer.concat([Buffer.from([1]), randomBytes(8)]);
  const at = (days: number) => derTime(new Date(Date.now() + days * dayMs));
  const algorithm = algorithmOf(signer, hash);
  const unsigned = der(
    tag.sequence,
    version === 1 ? Buffer.alloc(0) : derExplicit(0, der(tag.integer, Buffer.from([2]))),
    derUnsigned(serial),
    algorithm,
    nameOf(undefined, issuer?.name ?? name),
    der(tag.sequence, at(from), at(to)),
    nameOf(undefined, name),
    key.publicKey.export({ type: 'spki', format: 'der' }),
    version === 1 ? Buffer.alloc(0) : derExplicit(3, der(tag.sequence, ...extensionsOf(recipe))),
  );
  const signed = recipe.alter?.(unsigned) ?? unsigned;
  const signature = sign(signer.asymmetricKeyType === 'ed25519' ? null : hash, signed, signer);
  const pem = toPem('CERTIFICATE', der(tag.sequence, signed, algorithm, derBits(signature)));
  return { publicKey: key.publicKey, privateKey: key.privateKey, name, serial, pem };
}

function algorithmOf({ asymmetricKeyType }: KeyObject, hash: 'sha1' | 'sha256'): Buffer {
  if (asymmetricKeyType === 'ed25519') return der(tag.sequence, derObjectId('1.3.101.112'));
  const nothing = der(0x05);
  if (asymmetricKeyType === 'rsa') {
    return der(tag.sequence, derObjectId(`1.2.840.113549.1.1.${hash === 'sha1' ? 5 : 11}`), nothing);
  }
  return der(tag.sequence, derObjectId(hash === 'sha1' ? '1.2.840.10045.4.1' : '1.2.840.10045.4.3.2'));
}

function extensionsOf({ authority = false, pathLength, keyUsage, uses, hosts, more = [] }: Recipe): Buffer[] {
  const extensions = [...more];
  if (authority !== 'none') {
    const length = pathLength === undefined ? Buffer.alloc(0) : derUnsigned(Buffer.from([pathLength]));
    extensions.push(extension('2.5.29.19', der(tag.sequence, authority ? yes : Buffer.alloc(0), length), true));
  }
  const usage = keyUsage ?? (authority === true ? 0x04 : undefined);
  if (usage !== undefined) extensions.push(extension('2.5.29.15', der(tag.bitString, Buffer.from([0, usage])), true));
  if (uses !== undefined) extensions.push(extension('2.5.29.37', der(tag.sequence, ...uses.map(derObjectId))));
  const names = hosts ?? (authority === false ? ['127.0.0.1'] : []);
  if (names.length > 0) {
    const encoded = names.map((host) => (host === '127.0.0.1' ? general.address(127, 0, 0, 1) : general.host(host)));
    extensions.push(alternativeNames(...encoded));
  }
  return extensions;
}

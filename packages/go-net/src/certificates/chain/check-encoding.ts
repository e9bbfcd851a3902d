import { isUtf8 } from 'node:buffer';
import { tag } from '../der/der.ts';
import {
  contentOf,
  type DerElement,
  DerError,
  readBits,
  readDer,
  readInteger,
  readObjectId,
  readSequence,
} from '../der/read-der.ts';

// Parts of a certificate that Go refuses if they are malformed, while OpenSSL tolerates or skips them. Each check
// throws a `DerError`.

const latin1 = (bytes: Uint8Array) => Buffer.from(bytes).toString('latin1');
const matching = (pattern: RegExp) => (bytes: Uint8Array) => pattern.test(latin1(bytes));

/** By tag: the UTF8, Numeric, Printable, Teletex, IA5 and BMP strings. OpenSSL checks the length of the last. */
const stringTypes: Readonly<Record<number, (bytes: Uint8Array) => boolean>> = {
  12: isUtf8,
  18: matching(/^[\d ]*$/),
  19: matching(/^[a-z\d '()+,./:=?*&-]*$/i),
  20: () => true,
  22: (bytes) => bytes.every((byte) => byte < 0x80),
  30: (bytes) => !/[\ud800-\udfff\ufdd0-\ufdef\ufffe\uffff]/.test(Buffer.from(bytes).swap16().toString('utf16le')),
};

/** Checks a subject or an issuer. */
export function checkName(name: DerElement | undefined): void {
  for (const attribute of readSequence(name).flatMap((set) => readDer(contentOf(set, tag.set)))) {
    const [type, value] = readSequence(attribute);
    const id = readObjectId(type);
    if (!(value && stringTypes[value.tag]?.(value.content))) throw new DerError(`the attribute ${id} is malformed`);
  }
}

const timeTypes: Readonly<Record<number, RegExp>> = {
  [tag.utcTime]: /^\d{10}(\d\d)?(Z|[+-](?!0000)\d{4})$/,
  [tag.generalizedTime]: /^\d{14}(Z|[+-](?!0000)\d{4})$/,
};

export function checkValidity(validity: DerElement | undefined): void {
  if (!readSequence(validity).every((time) => timeTypes[time.tag]?.test(latin1(time.content)))) {
    throw new DerError('a date is malformed');
  }
}

/** P-224, P-256, P-384 and P-521. */
const curves = ['1.3.132.0.33', '1.2.840.10045.3.1.7', '1.3.132.0.34', '1.3.132.0.35'];

export function checkPublicKey(publicKey: DerElement | undefined): void {
  const [algorithm, bits] = readSequence(publicKey);
  const [type, parameters] = readSequence(algorithm);
  const key = readBits(bits);
  if (bits?.content[0] !== 0) throw new DerError('the public key ends within a byte');
  const id = readObjectId(type);
  if (id === '1.2.840.10045.2.1') {
    if (parameters?.tag !== tag.objectId)
      throw new DerError('the key has explicit parameters instead of a named curve');
    if (!curves.includes(readObjectId(parameters))) throw new DerError('the curve of the key is not supported');
    if (key[0] !== 4) throw new DerError('the key is a compressed point');
  } else if (id === '1.2.840.113549.1.1.1') {
    const [modulus = 0n, exponent = 0n] = readSequence(readDer(key)[0]).map(readInteger);
    const hasNull = parameters?.tag === 0x05 && parameters.content.length === 0;
    if (!hasNull || modulus % 2n !== 1n || exponent % 2n !== 1n || exponent < 3n || exponent >= 2n ** 31n) {
      throw new DerError('the RSA key is malformed');
    }
  }
}

/** Extensions that only help to find other certificates and revocation lists, by identifier. */
const hints: Readonly<Record<string, (value: DerElement | undefined) => unknown>> = {
  // The identifiers of the subject's key and of the issuer's.
  '2.5.29.14': (value) => contentOf(value, tag.octetString),
  '2.5.29.35': readSequence,
  // Where the issuer's certificate is.
  '1.3.6.1.5.5.7.1.1': (value) => readSequence(value).map((access) => readObjectId(readSequence(access)[0])),
};

export function checkHint(id: string, isCritical: boolean, value: Uint8Array): void {
  const read = hints[id];
  if (read !== undefined && isCritical) throw new DerError(`the extension ${id} must not be critical`);
  read?.(readDer(value)[0]);
}

/** A distribution point's name, `[0]`, must be a list of full names, which is `[0]` again. */
export function checkRevocationLists(points: readonly DerElement[]): void {
  for (const [name] of points.map(readSequence)) {
    if (name?.tag === 0xa0) readDer(contentOf(readDer(name.content)[0], 0xa0));
  }
}

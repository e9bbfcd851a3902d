import { constants, createHmac, type KeyObject, sign, timingSafeEqual, verify } from 'node:crypto';
import { promisify } from 'node:util';

/** The claims of a token. */
export type Claims = Readonly<Record<string, unknown>>;

const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');

/** How Node makes the signatures of RFC 7518, section 3, and of RFC 8037. */
function schemeOf(method: string, key: KeyObject, saltLength: number) {
  const hash = method === 'EdDSA' ? null : `sha${method.slice(2)}`;
  const pss = method.startsWith('PS') ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength } : {};
  return { hash, options: { key, dsaEncoding: 'ieee-p1363' as const, ...pss } };
}

async function signatureOf(method: string, key: KeyObject, data: Buffer): Promise<Buffer> {
  const { hash, options } = schemeOf(method, key, constants.RSA_PSS_SALTLEN_DIGEST);
  if (method.startsWith('HS')) return createHmac(String(hash), key).update(data).digest();
  return promisify(sign)(hash, data, options);
}

async function isSigned(method: string, key: KeyObject, data: Buffer, signature: Buffer): Promise<boolean> {
  if (method.startsWith('HS')) {
    const expected = await signatureOf(method, key, data);
    return signature.length === expected.length && timingSafeEqual(signature, expected);
  }
  const { hash, options } = schemeOf(method, key, constants.RSA_PSS_SALTLEN_AUTO);
  return promisify(verify)(hash, data, options, signature);
}

/** Makes a token (RFC 7519). JOSE libraries refuse RSA keys below 2,048 bits, which etcd takes. */
export async function signToken(method: string, key: KeyObject, claims: Claims): Promise<string> {
  const signed = `${encode({ alg: method, typ: 'JWT' })}.${encode(claims)}`;
  return `${signed}.${(await signatureOf(method, key, Buffer.from(signed))).toString('base64url')}`;
}

/** The claims of a token that is signed by exactly this method and key, and valid now. Otherwise rejects. */
export async function verifyToken(method: string, key: KeyObject, token: string): Promise<Claims> {
  const [, header, payload, signature] = /^([\w-]+)\.([\w-]+)\.([\w-]+)$/.exec(token) ?? [];
  if (!header || !payload || !signature) throw new Error('the token is malformed');
  // Nothing is parsed before this, and the token has no say in how it is checked.
  if (!(await isSigned(method, key, Buffer.from(`${header}.${payload}`), Buffer.from(signature, 'base64url')))) {
    throw new Error(`the token has no valid ${method} signature`);
  }
  const decode = (part: string): Claims => ({ ...JSON.parse(Buffer.from(part, 'base64url').toString()) });
  const [{ alg, crit }, claims] = [decode(header), decode(payload)];
  if (alg !== method || crit !== undefined) throw new Error('the header of the token is not supported');
  const { exp = Number.POSITIVE_INFINITY, nbf = 0 } = claims;
  if (typeof exp !== 'number' || typeof nbf !== 'number') throw new Error('the claim exp or nbf is not a number');
  if (exp * 1000 <= Date.now()) throw new Error('the token has expired');
  if (nbf * 1000 > Date.now()) throw new Error('the token is not valid yet');
  return claims;
}

import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SignedTokens } from '@quorate/member';
import { type LogFields, silentLogger } from '@quorate/ports';
import { jwtVerify, SignJWT, UnsecuredJWT } from 'jose';
import { afterAll, expect, it } from 'vitest';
import { tokenSettings } from './token-settings.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-tokens-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const caller = { name: 'u', revision: 7 };
let written = 0;

function file(content: string | Buffer): string {
  const path = join(folder, `${++written}`);
  writeFileSync(path, content);
  return path;
}

const pem = (key: KeyObject) => file(key.export({ type: key.type === 'private' ? 'pkcs8' : 'spki', format: 'pem' }));
const tokensOf = (text: string, log = silentLogger) => tokenSettings(text, 300, log) as Promise<SignedTokens>;

const rsa = () => generateKeyPairSync('rsa', { modulusLength: 2048 });
const pairs: Readonly<Record<string, () => { publicKey: KeyObject; privateKey: KeyObject }>> = {
  RS256: rsa,
  RS384: rsa,
  RS512: rsa,
  PS256: rsa,
  PS384: rsa,
  PS512: rsa,
  ES256: () => generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  ES384: () => generateKeyPairSync('ec', { namedCurve: 'P-384' }),
  ES512: () => generateKeyPairSync('ec', { namedCurve: 'P-521' }),
  EdDSA: () => generateKeyPairSync('ed25519'),
};

it.each(Object.entries(pairs))(
  '%s: tokens are signed with the private key and checked with the public one',
  async (method, make) => {
    const { publicKey, privateKey } = make();
    const signer = await tokensOf(`jwt,sign-method=${method},pub-key=${pem(publicKey)},priv-key=${pem(privateKey)}`);
    const token = await signer.sign(caller);
    const verifier = await tokensOf(`jwt,sign-method=${method},pub-key=${pem(publicKey)}`);
    expect(await verifier.verify(token)).toEqual(caller);
    // The second time, the token is remembered.
    expect(verifier.verify(token)).toEqual(caller);
    await expect(verifier.sign(caller)).rejects.toThrow('auth: token signing attempted with verify-only key');
    // Another implementation agrees, in both directions.
    expect((await jwtVerify(token, publicKey)).payload.username).toBe(caller.name);
    const theirs = new SignJWT({ username: caller.name, revision: caller.revision }).setProtectedHeader({
      alg: method,
    });
    expect(await verifier.verify(await theirs.sign(privateKey))).toEqual(caller);
    const stranger = await tokensOf(`jwt,sign-method=${method},priv-key=${pem(make().privateKey)}`);
    expect(await stranger.verify(token)).toBeUndefined();
  },
);

it.each(['HS256', 'HS384', 'HS512'])('%s: the secret is the file', async (method) => {
  const secret = file('a secret of more than 64 bytes, as long as the longest hash that is made of it');
  const token = await (await tokensOf(`jwt,sign-method=${method},priv-key=${secret}`)).sign(caller);
  expect(await (await tokensOf(`jwt,sign-method=${method},priv-key=${secret}`)).verify(token)).toEqual(caller);
  expect(await (await tokensOf(`jwt,sign-method=${method},priv-key=${file('another')}`)).verify(token)).toBeUndefined();
});

it('refuses tokens that are unsigned, signed by another method, expired, or without their claims', async () => {
  const { publicKey, privateKey } = rsa();
  const tokens = await tokensOf(`jwt,sign-method=RS256,priv-key=${pem(privateKey)}`);
  const claims = { username: 'root', revision: 7 };
  const sign = (payload: object, alg = 'RS256', key: KeyObject | Uint8Array = privateKey) =>
    new SignJWT({ ...payload }).setProtectedHeader({ alg }).sign(key);
  expect(await tokens.verify(await sign(claims))).toEqual({ name: 'root', revision: 7 });
  const publicPem = Buffer.from(publicKey.export({ type: 'spki', format: 'pem' }));
  for (const forged of [
    new UnsecuredJWT(claims).encode(),
    await sign(claims, 'PS256'),
    // The public key is used as a shared secret.
    await sign(claims, 'HS256', publicPem),
    await sign({ ...claims, exp: 1 }),
    await sign({ ...claims, exp: 'never' }),
    await sign({ ...claims, nbf: Date.now() }),
    (await sign(claims)).slice(0, -8),
    await sign({ username: 'root' }),
    await sign({ ...claims, username: 5 }),
    await sign({ ...claims, revision: -1 }),
    'a.b.c',
    '',
  ]) {
    expect(await tokens.verify(forged), forged).toBeUndefined();
  }
});

it.each([
  ['RS256', 512, 'at least 1024 bits'],
  ['PS512', 1024, 'at least 1034 bits'],
  ['ES256', 'P-384', 'the curve prime256v1'],
])('says at the start that %s cannot use a key of %s', async (method, size, reason) => {
  const { privateKey } =
    typeof size === 'number'
      ? generateKeyPairSync('rsa', { modulusLength: size })
      : generateKeyPairSync('ec', { namedCurve: size });
  const errors: unknown[] = [];
  const log = { ...silentLogger, error: (_: string, fields?: LogFields) => errors.push(fields?.error) };
  const tokens = await tokensOf(`jwt,sign-method=${method},priv-key=${pem(privateKey)}`, log);
  expect(errors).toEqual([expect.stringContaining(reason)]);
  await expect(tokens.sign(caller)).rejects.toThrow(reason);
});

it('logs invalid tokens only now and then, because anyone can send any number of them', async () => {
  const lines: string[] = [];
  const log = { ...silentLogger, warn: (message: string) => lines.push(message) };
  const tokens = await tokensOf(`jwt,sign-method=RS256,priv-key=${pem(rsa().privateKey)}`, log);
  for (let i = 0; i < 10; i++) await tokens.verify(`a.b.${i}`);
  expect(lines).toEqual(['failed to parse a JWT token']);
});

it.each([
  ['simple,x', 'auth: invalid auth options'],
  ['other', 'auth: invalid auth options'],
  ['jwt,sign-method=RS256,sign-method=RS256', 'auth: invalid auth options'],
  ['jwt,sign-method=XS256,priv-key=$KEY', 'auth: invalid auth options'],
  ['jwt,priv-key=$KEY', 'auth: invalid auth options'],
  ['jwt,sign-method=RS256,priv-key=/nowhere', 'auth: invalid auth options'],
  ['jwt,sign-method=RS256,priv-key=$KEY,ttl=soon', 'auth: invalid auth options'],
  ['jwt,sign-method=RS256', 'auth: missing key data'],
  ['jwt,sign-method=HS256', 'auth: missing key data'],
  ['jwt,sign-method=RS256,priv-key=$KEY,pub-key=$OTHER', "auth: public and private keys don't match"],
  ['jwt,sign-method=none,priv-key=$KEY', 'unsupported signing method: none'],
  ['jwt,sign-method=ES256,priv-key=$KEY', 'auth: ES256 needs a key of type ec, got rsa'],
])('does not start with --auth-token %s', async (text, error) => {
  const lines: string[] = [];
  const note = (message: string, _fields?: LogFields) => lines.push(message);
  const log = { ...silentLogger, warn: note, error: note };
  const given = text.replace('$KEY', () => pem(rsa().privateKey)).replace('$OTHER', () => pem(rsa().publicKey));
  await expect(tokenSettings(given, 300, log)).rejects.toThrow(error);
  expect(lines.at(-1)).toBe('failed to create token provider');
});

it('rejects every login if no token type is configured', async () => {
  const tokens = await tokensOf('');
  await expect(tokens.sign(caller)).rejects.toThrow('authentication failed');
  expect(tokens.verify('x')).toBeUndefined();
});

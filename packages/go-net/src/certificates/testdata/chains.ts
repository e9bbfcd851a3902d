import type { CertificateErrorCode } from '../chain/certificate-error.ts';
import { der, derExplicit, derObjectId, tag } from '../der/der.ts';
import {
  clientUse,
  constraints,
  extension,
  general,
  keys,
  type Made,
  makeCertificate,
  type Recipe,
  serverUse,
} from './make-certificate.ts';

export type Verdict = 'accepted' | CertificateErrorCode;

/** Certificates as someone presents them, the trusted authorities, and what Go decides. */
export interface Chain {
  readonly title: string;
  readonly trusted: readonly Made[];
  /** The leaf first. */
  readonly presented: readonly Made[];
  readonly asClient: Verdict;
  readonly asServer: Verdict;
}

type Build = (make: (name: string, recipe?: Omit<Recipe, 'name'>) => Made) => Omit<Chain, 'title'>;

const accepted = { asClient: 'accepted', asServer: 'accepted' } as const;
const refused = (code: CertificateErrorCode) => ({ asClient: code, asServer: code }) as const;

const authority = { authority: true } as const;
const policies = (...ids: readonly string[]) =>
  extension('2.5.29.32', der(tag.sequence, ...ids.map((id) => der(tag.sequence, derObjectId(id)))));

/** Identifies the issuer by its name and serial number, as `authorityKeyIdentifier=keyid,issuer:always` does. */
function issuerKey({ name, serial }: Made): Buffer {
  const directoryName = derExplicit(4, der(tag.sequence, der(tag.set, der(tag.sequence, commonName(name)))));
  return extension('2.5.29.35', der(tag.sequence, derExplicit(1, directoryName), der(0x82, serial)));
}

function commonName(name: string): Buffer {
  return Buffer.concat([derObjectId('2.5.4.3'), der(tag.utf8String, Buffer.from(name))]);
}

const builds: Readonly<Record<string, Build>> = {
  'a leaf signed by the authority': (make) => {
    const root = make('root', authority);
    return { trusted: [root], presented: [make('leaf', { issuer: root })], ...accepted };
  },
  'a leaf below an intermediate authority, which is presented too': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...accepted };
  },
  'a leaf without its intermediate authority': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root });
    return { trusted: [root], presented: [make('leaf', { issuer: middle })], ...refused('authority') };
  },
  'more certificates than needed, in another order': (make) => {
    const root = make('root', authority);
    const upper = make('upper', { ...authority, issuer: root });
    const lower = make('lower', { ...authority, issuer: upper });
    const presented = [make('leaf', { issuer: lower }), root, make('other', authority), upper, lower];
    return { trusted: [root], presented, ...accepted };
  },
  'only the intermediate authority is trusted': (make) => {
    const middle = make('middle', { ...authority, issuer: make('root', authority) });
    return { trusted: [middle], presented: [make('leaf', { issuer: middle })], ...accepted };
  },
  'only the leaf is trusted': (make) => {
    const leaf = make('leaf', { issuer: make('root', authority) });
    return { trusted: [leaf], presented: [leaf], ...accepted };
  },
  'a renewed authority with the old key, and a leaf that names the old serial number': (make) => {
    const key = keys.ec();
    const old = make('root', { ...authority, key });
    const leaf = make('leaf', { issuer: old, more: [issuerKey(old)] });
    return { trusted: [make('root', { ...authority, key })], presented: [leaf], ...accepted };
  },
  'a key usage without digital signature': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, key: keys.rsa(1024), keyUsage: 0x30, uses: [serverUse, clientUse] });
    return { trusted: [root], presented: [leaf], ...accepted };
  },
  'RSA keys of 1,024 bits': (make) => {
    const root = make('root', { ...authority, key: keys.rsa(1024) });
    return { trusted: [root], presented: [make('leaf', { issuer: root, key: keys.rsa(1024) })], ...accepted };
  },
  'an authority with an RSA key of 512 bits': (make) => {
    const root = make('root', { ...authority, key: keys.rsa(512) });
    return { trusted: [root], presented: [make('leaf', { issuer: root })], ...refused('authority') };
  },
  'Ed25519 keys': (make) => {
    const root = make('root', { ...authority, key: keys.ed25519() });
    return { trusted: [root], presented: [make('leaf', { issuer: root, key: keys.ed25519() })], ...accepted };
  },
  'keys on the curve P-384': (make) => {
    const root = make('root', { ...authority, key: keys.ec('secp384r1') });
    return { trusted: [root], presented: [make('leaf', { issuer: root, key: keys.ec('secp384r1') })], ...accepted };
  },
  'a signature with SHA-1': (make) => {
    const root = make('root', authority);
    return { trusted: [root], presented: [make('leaf', { issuer: root, hash: 'sha1' })], ...refused('authority') };
  },
  'several authorities with the same name': (make) => {
    const [first, right, last] = [make('root', authority), make('root', authority), make('root', authority)];
    return { trusted: [first, right, last], presented: [make('leaf', { issuer: right })], ...accepted };
  },
  'a stranger with the name of the authority': (make) => {
    const leaf = make('leaf', { issuer: make('root', authority) });
    return { trusted: [make('root', authority)], presented: [leaf], ...refused('authority') };
  },
  'a self-signed stranger': (make) => ({
    trusted: [make('root', authority)], presented: [make('leaf')], ...refused('authority'),
  }),
  'a leaf with the name of its authority': (make) => {
    const root = make('root', authority);
    return { trusted: [root], presented: [make('root', { issuer: root })], ...accepted };
  },
  'an expired leaf': (make) => {
    const root = make('root', authority);
    return { trusted: [root], presented: [make('leaf', { issuer: root, from: -2, to: -1 })], ...refused('expired') };
  },
  'a leaf that is not valid yet': (make) => {
    const root = make('root', authority);
    return { trusted: [root], presented: [make('leaf', { issuer: root, from: 1, to: 2 })], ...refused('expired') };
  },
  'an expired intermediate authority': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, from: -2, to: -1 });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('expired') };
  },
  'an expired authority': (make) => {
    const root = make('root', { ...authority, from: -2, to: -1 });
    return { trusted: [root], presented: [make('leaf', { issuer: root })], ...refused('expired') };
  },
  'two ways to an authority, one of which has expired': (make) => {
    const key = keys.ec();
    const [gone, root] = [make('gone', { ...authority, from: -2, to: -1 }), make('root', authority)];
    const [bad, good] = [gone, root].map((issuer) => make('middle', { ...authority, key, issuer }));
    const presented = [make('leaf', { issuer: good as Made }), bad as Made, good as Made];
    return { trusted: [gone, root], presented, ...accepted };
  },
  'a leaf that signs another': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { issuer: root });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('authority') };
  },
  'an intermediate authority without basic constraints': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { authority: 'none', issuer: root, keyUsage: 0x04 });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('authority') };
  },
  'an authority without basic constraints': (make) => {
    const root = make('root', { authority: 'none', keyUsage: 0x04 });
    return { trusted: [root], presented: [make('leaf', { issuer: root })], ...refused('authority') };
  },
  'an authority of version 1, which had no extensions': (make) => {
    const root = make('root', { ...authority, version: 1 });
    return { trusted: [root], presented: [make('leaf', { issuer: root })], ...accepted };
  },
  'an authority that may not sign certificates': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, keyUsage: 0x80 });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('authority') };
  },
  'as many intermediate authorities as the path length allows': (make) => {
    const root = make('root', { ...authority, pathLength: 1 });
    const middle = make('middle', { ...authority, issuer: root, pathLength: 0 });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...accepted };
  },
  'more intermediate authorities than the path length allows': (make) => {
    const root = make('root', { ...authority, pathLength: 0 });
    const middle = make('middle', { ...authority, issuer: root });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('invalid') };
  },
  'a leaf for clients only': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, uses: [clientUse] });
    return { trusted: [root], presented: [leaf], asClient: 'accepted', asServer: 'usage' };
  },
  'a leaf for servers only': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, uses: [serverUse] });
    return { trusted: [root], presented: [leaf], asClient: 'usage', asServer: 'accepted' };
  },
  'a leaf for any use': (make) => {
    const root = make('root', authority);
    return { trusted: [root], presented: [make('leaf', { issuer: root, uses: ['2.5.29.37.0'] })], ...accepted };
  },
  'an intermediate authority for servers only': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, uses: [serverUse] });
    const presented = [make('leaf', { issuer: middle }), middle];
    return { trusted: [root], presented, asClient: 'usage', asServer: 'accepted' };
  },
  'an authority for clients only': (make) => {
    const root = make('root', { ...authority, uses: [clientUse] });
    return { trusted: [root], presented: [make('leaf', { issuer: root })], asClient: 'accepted', asServer: 'usage' };
  },
  'names that the authority may certify': (make) => {
    const more = [constraints('permitted', general.host('example.com'), general.address(127, 0, 0, 0, 255, 0, 0, 0))];
    const root = make('root', { ...authority, more });
    const leaf = make('leaf', { issuer: root, hosts: ['127.0.0.1', 'a.example.com'] });
    return { trusted: [root], presented: [leaf], ...accepted };
  },
  'a name that the authority may not certify': (make) => {
    const root = make('root', { ...authority, more: [constraints('permitted', general.host('example.com'))] });
    const leaf = make('leaf', { issuer: root, hosts: ['127.0.0.1', 'a.example.org'] });
    return { trusted: [root], presented: [leaf], ...refused('invalid') };
  },
  'an address that an intermediate authority may not certify': (make) => {
    const root = make('root', authority);
    const more = [constraints('excluded', general.address(127, 0, 0, 0, 255, 0, 0, 0))];
    const middle = make('middle', { ...authority, issuer: root, more });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('invalid') };
  },
  'a constraint on names that Go does not know': (make) => {
    const directory = der(0xa4, der(tag.sequence));
    const root = make('root', { ...authority, more: [constraints('permitted', directory)] });
    return { trusted: [root], presented: [make('leaf', { issuer: root })], ...refused('invalid') };
  },
  'name constraints without any name': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, more: [constraints('permitted')] });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('invalid') };
  },
  'a partial wildcard that covers an excluded name': (make) => {
    const root = make('root', { ...authority, more: [constraints('excluded', general.host('db1.example.com'))] });
    const leaf = make('leaf', { issuer: root, hosts: ['127.0.0.1', '*1.example.com'] });
    return { trusted: [root], presented: [leaf], ...refused('invalid') };
  },
  'a key with explicit curve parameters': (make) => {
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, key: keys.explicitCurve() });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('invalid') };
  },
  'alternative names that are not even a list': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, hosts: [], more: [extension('2.5.29.17', Buffer.alloc(0))] });
    return { trusted: [root], presented: [leaf], ...refused('invalid') };
  },
  'an unknown critical extension': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, more: [extension('1.2.3.4', Buffer.from([5, 0]), true)] });
    return { trusted: [root], presented: [leaf], ...refused('invalid') };
  },
  'an authority that demands policies, which the leaf has': (make) => {
    const more = [extension('2.5.29.36', der(tag.sequence, der(0x80, Buffer.from([0]))), true), policies('1.2.3')];
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, more });
    const presented = [make('leaf', { issuer: middle, more: [policies('1.2.3')] }), middle];
    return { trusted: [root], presented, ...accepted };
  },
  'an authority that demands policies, which the leaf lacks': (make) => {
    const more = [extension('2.5.29.36', der(tag.sequence, der(0x80, Buffer.from([0]))), true), policies('1.2.3')];
    const root = make('root', authority);
    const middle = make('middle', { ...authority, issuer: root, more });
    return { trusted: [root], presented: [make('leaf', { issuer: middle }), middle], ...refused('invalid') };
  },
  'a key that Go does not know': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, key: keys.ec('secp256k1') });
    return { trusted: [root], presented: [leaf], ...refused('invalid') };
  },
  'a key usage without digital signature, in a leaf that has expired': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: root, key: keys.rsa(1024), keyUsage: 0x30, from: -2, to: -1 });
    return { trusted: [root], presented: [leaf], ...refused('expired') };
  },
  'a stranger who names the serial number of the authority': (make) => {
    const root = make('root', authority);
    const leaf = make('leaf', { issuer: make('root', authority), more: [issuerKey(root)], keyUsage: 0x20 });
    return { trusted: [root], presented: [leaf], ...refused('authority') };
  },
  'only the intermediate authority is trusted, and the leaf is for another use': (make) => {
    const middle = make('middle', { ...authority, issuer: make('root', authority) });
    const leaf = make('leaf', { issuer: middle, uses: ['1.3.6.1.5.5.7.3.3'] });
    return { trusted: [middle], presented: [leaf], ...refused('usage') };
  },
};

/** All chains. Their names differ, so that the authorities of all of them can be trusted at once. */
export function chains(): Chain[] {
  return Object.entries(builds).map(([title, build], index) => ({
    title,
    ...build((name, recipe) => makeCertificate({ ...recipe, name: `${name} ${index}` })),
  }));
}

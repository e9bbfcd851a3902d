import { der, derExplicit, derObjectId, tag } from '../der/der.ts';
import { readDer } from '../der/read-der.ts';
import {
  alternativeNames,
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

export interface GeneratedChain {
  readonly title: string;
  readonly trusted: readonly Made[];
  readonly presented: readonly Made[];
  /** The hosts to verify it for. An empty one stands for a client. */
  readonly hosts: readonly string[];
}

const key = { root: keys.ec(), middle: keys.ec(), leaf: keys.ec(), other: keys.ec() };
type Role = keyof typeof key;

/** A root, an intermediate authority and a leaf. With `other`, the leaf's owner also presents an unrelated one. */
function chain(title: string, hosts: readonly string[], recipes: { [R in Role]?: Partial<Recipe> }): GeneratedChain {
  const make = (name: Role, recipe: Partial<Recipe>) =>
    makeCertificate({ name, key: key[name], ...recipe, ...recipes[name] });
  const root = make('root', { authority: true });
  const middle = make('middle', { authority: true, issuer: root });
  const presented = [make('leaf', { issuer: middle }), middle, ...(recipes.other ? [make('other', {})] : [])];
  return { title, hosts, trusted: [root], presented };
}

const words = (text: string) => text.split(/\s+/);
const loopback = [127, 0, 0, 1];
const mapped = [...Array(10).fill(0), 255, 255, ...loopback];
const loopback6 = [...Array(15).fill(0), 1];

const hosts = words(`localhost db1.example.com DB1.example.com. db1.example.com.. a.db1.example.com example.com
  -a.example.com a.-b.com *.example.com db.team.test d_b.internal . \u212a.example.com 127.0.0.1 ::1 ::ffff:127.0.0.1`);

const names = [
  ...words(`localhost db1.example.com DB1.Example.com db1.example.com. db*.example.com *1.example.com *.example.com
    *.example.com. *.*.com * *.internal .example.com db1..example.com k.example.com *.-b.com db.team.test 127.0.0.1 .`)
    .concat('', 'a b.example.com', 'x, DNS:localhost', 'localhost\0.team.test')
    .map(general.host),
  ...[loopback, loopback6, mapped, [10, 0, 0]].map((bytes) => general.address(...bytes)),
  ...words('a@team.test a@example.com a@example.com. a@.team.test a..b@team.test a@b@team.test a a@').map(general.email),
  ...words(`spiffe://team.test/a https://u:p@db1.example.com:1/a?b#c urn:a:b a/b //team.test :a 1a:b a://team.test.
    a://a..team.test a://[::1]/ a://127.0.0.1 a://team.test:x a://team.test/%zz a://team.test#%z a://a%41.team.test
    a://a{b.team.test a://u{@team.test a://%@team.test a:%zz a://team.test?%z`)
    .concat('a://team.test/\n', 'a://team.test/a b')
    .map(general.uri),
  der(0xa0, derObjectId('1.2.3'), derExplicit(0, der(tag.utf8String))),
];

const subtrees = [
  ...words('team.test .team.test example.com db1.example.com DB1.EXAMPLE.COM example.com. . ..com a@.. *.example.com')
    .concat('')
    .map(general.host),
  general.address(127, 0, 0, 0, 255, 0, 0, 0),
  general.address(127, 0, 0, 0, 255, 0, 255, 0),
  general.address(...Array(32).fill(0)),
  ...words('team.test .team.test a@team.test @team.test a..b@team.test a@.team.test a@b@team.test').map(general.email),
  ...words('team.test .team.test 127.0.0.1 ::1').map(general.uri),
];

const shown = (name: Buffer) => JSON.stringify(name.toString('latin1'));

/** Each alternative name for each host, and below each name constraint. The common name is a host too. */
export function* namedChains(): Generator<GeneratedChain> {
  for (const name of names) {
    const leaf = { name: 'localhost', hosts: [], more: [alternativeNames(name)] };
    yield chain(shown(name), ['', ...hosts], { leaf });
    for (const subtree of subtrees) {
      // Constraints of another kind matter only in that they exist, so a few of them are enough.
      if (subtree[0] !== name[0] && subtree !== subtrees[0] && name !== names[0]) continue;
      for (const kind of ['permitted', 'excluded'] as const) {
        const middle = { more: [constraints(kind, subtree)] };
        const title = `${shown(name)}, ${kind} ${shown(subtree)}`;
        yield chain(title, ['', 'localhost', 'db1.example.com', '127.0.0.1'], { leaf, middle });
      }
    }
  }
}

const sequence = (...parts: readonly Buffer[]) => der(tag.sequence, ...parts);
const one = Buffer.from([1]);
const location = general.uri('http://ca.team.test/a');

/** All extensions that Go reads. */
const full: Partial<Recipe> = {
  uses: [serverUse, clientUse],
  hosts: ['127.0.0.1', 'db.team.test'],
  keyUsage: 0x84,
  pathLength: 3,
  more: [
    extension('2.5.29.14', der(tag.octetString, one)),
    extension('2.5.29.35', sequence(der(0x80, one))),
    extension('2.5.29.31', sequence(sequence(derExplicit(0, derExplicit(0, location))))),
    extension('1.3.6.1.5.5.7.1.1', sequence(sequence(derObjectId('1.3.6.1.5.5.7.48.2'), location))),
    extension('2.5.29.32', sequence(sequence(derObjectId('1.2.3')))),
    extension('2.5.29.33', sequence(sequence(derObjectId('1.2.4'), derObjectId('1.2.5')))),
    extension('2.5.29.36', sequence(der(0x80, one), der(0x81, one))),
    extension('2.5.29.54', der(tag.integer, one)),
    constraints('permitted', general.host('team.test')),
  ],
};

/** The elements inside another one. Octet strings have them if they are the value of an extension. */
function partsOf(type: number, content: Uint8Array): Buffer[] {
  if ((type & 0x20) === 0 && type !== tag.octetString) return [];
  try {
    return readDer(content).map((part) => der(part.tag, part.content));
  } catch {
    return [];
  }
}

/** An element, with one change in it or in an element inside it. */
function* variantsOf(encoded: Buffer): Generator<Buffer> {
  const [{ tag: type, content } = { tag: 0, content: encoded }] = readDer(encoded);
  yield* [Buffer.alloc(0), Buffer.concat([encoded, encoded]), der(type)];
  yield* [type ^ 1, type ^ 0x20, ...(type === tag.utf8String ? [0x12, 0x13, 0x14, 0x16, 0x1c, 0x1e] : [])].map(
    (other) => der(other, content),
  );
  if (content.length < 0x80) yield Buffer.concat([Buffer.from([type, 0x81, content.length]), content]);
  for (const byte of [0, 1, 3, 0x80, 0xff].map((value) => Buffer.from([value]))) {
    if ((type & 0x20) !== 0) break;
    yield* [der(type, byte, content), der(type, byte, content.subarray(1)), der(type, content.subarray(0, -1), byte)];
  }
  const parts = partsOf(type, content);
  if (parts.length === 0) return;
  yield der(type, content, der(0x05));
  for (const [index, part] of parts.entries()) {
    for (const variant of variantsOf(part)) yield der(type, ...parts.with(index, variant));
  }
}

/** Chains in which one element of one certificate is changed, removed or repeated. All signatures are valid. */
export function* alteredChains(): Generator<GeneratedChain> {
  const roles = ['leaf', 'middle', 'root', 'other'] as const;
  for (const role of roles) {
    const otherKeys = role === 'middle' ? [keys.rsa(1024), keys.ed25519(), keys.explicitCurve()] : [];
    for (const own of [key[role], ...otherKeys]) {
      const make = (title: string, alter: (unsigned: Buffer) => Buffer) =>
        chain(`${role}: ${title}`, role === 'leaf' ? ['', '127.0.0.1'] : [''], { [role]: { ...full, key: own, alter } });
      let original: Buffer = Buffer.alloc(0);
      yield make('unchanged', (unsigned) => (original = unsigned));
      const publicKey = own.publicKey.export({ type: 'spki', format: 'der' });
      for (const variant of variantsOf(original)) {
        // With the other kinds of keys, only changes to the key are new.
        if (own === key[role] || !variant.includes(publicKey)) yield make(variant.toString('hex'), () => variant);
      }
    }
  }
}

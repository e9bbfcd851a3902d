import { generateKeyPairSync, type KeyObject, sign, X509Certificate } from 'node:crypto';
import {
  createCertificate,
  type DerElement,
  der,
  derTime,
  derUnsigned,
  nameOf,
  readDer,
  readSequence,
  signatureAlgorithm,
  signElement,
  tag,
  toPem,
} from '@quorate/go-net';

/** A certificate and its key, in PEM. */
export interface Pair {
  readonly cert: string;
  readonly key: string;
}

const curve = (namedCurve: string) => () => generateKeyPairSync('ec', { namedCurve });

export const keyKinds = {
  'P-256': curve('prime256v1'),
  'P-224': curve('secp224r1'),
  'P-384': curve('secp384r1'),
  'P-521': curve('secp521r1'),
  secp256k1: curve('secp256k1'),
  brainpool: curve('brainpoolP256r1'),
  'RSA-1024': () => generateKeyPairSync('rsa', { modulusLength: 1024 }),
  'RSA-2048': () => generateKeyPairSync('rsa', { modulusLength: 2048 }),
  'RSA-PSS': () => generateKeyPairSync('rsa-pss', { modulusLength: 1280 }),
  Ed25519: () => generateKeyPairSync('ed25519'),
  Ed448: () => generateKeyPairSync('ed448'),
  'ML-DSA': () => generateKeyPairSync('ml-dsa-65'),
} as const;

export type KeyKind = keyof typeof keyKinds;

const hoursFromNow = (hours: number) => new Date(Date.now() + hours * 3_600_000);
const encoded = (element: DerElement | undefined) => der(element?.tag ?? 0, element?.content ?? Buffer.alloc(0));

/** Issues certificates for 127.0.0.1 with any kind of key, and revokes them. */
export class Authority {
  readonly cert: string;
  readonly #name: string;
  readonly #keys: { readonly publicKey: KeyObject; readonly privateKey: KeyObject };

  constructor(name: string, kind: 'P-256' | 'ML-DSA' = 'P-256') {
    this.#name = name;
    this.#keys = keyKinds[kind]();
    this.cert = this.#certify(this.#keys.publicKey, { commonName: name, isAuthority: true, hosts: [] });
  }

  issue(commonName: string, kind: KeyKind = 'P-256', hours = 24): Pair {
    const { publicKey, privateKey } = keyKinds[kind]();
    const cert = this.#certify(publicKey, { commonName, hosts: ['127.0.0.1'], notAfter: hoursFromNow(hours) });
    return { cert, key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() };
  }

  /** A revocation list in DER. */
  revoke(...pairs: readonly Pair[]): Buffer {
    const serials = pairs.map(({ cert }) => Buffer.from(new X509Certificate(cert).serialNumber, 'hex'));
    const entries = serials.map((serial) => der(tag.sequence, derUnsigned(serial), derTime(hoursFromNow(-1))));
    const head = [derUnsigned(Buffer.from([1])), signatureAlgorithm(), nameOf(undefined, this.#name)];
    const times = [derTime(hoursFromNow(-1)), derTime(hoursFromNow(24))];
    return signElement(der(tag.sequence, ...head, ...times, der(tag.sequence, ...entries)), this.#keys.privateKey);
  }

  /** Takes the fields of an ordinary certificate, and replaces its key and signature. */
  #certify(
    publicKey: KeyObject,
    request: { commonName: string; hosts: string[]; isAuthority?: boolean; notAfter?: Date },
  ): string {
    const model = createCertificate({ notBefore: hoursFromNow(-48), notAfter: hoursFromNow(24), ...request });
    const fields = readSequence(readSequence(readDer(new X509Certificate(model.certificate).raw)[0])[0]).map(encoded);
    const spki = (key: KeyObject) => key.export({ type: 'spki', format: 'der' });
    const isEcdsa = this.#keys.publicKey.asymmetricKeyType === 'ec';
    // ML-DSA has one identifier for keys and signatures.
    const algorithm = isEcdsa ? signatureAlgorithm() : encoded(readSequence(readDer(spki(this.#keys.publicKey))[0])[0]);
    const replaced = fields.with(2, algorithm).with(3, nameOf(undefined, this.#name)).with(6, spki(publicKey));
    const signed = der(tag.sequence, ...replaced);
    const signature = sign(isEcdsa ? 'sha256' : null, signed, this.#keys.privateKey);
    return toPem('CERTIFICATE', der(tag.sequence, signed, algorithm, der(tag.bitString, Buffer.from([0]), signature)));
  }
}

/** The same PEM file after a trip through an editor or a template. */
export function untidy(pem: string): string {
  return `a comment\n\n${pem.replaceAll('\n', ' \t\r\n\r\n')}`;
}

import type { X509Certificate } from 'node:crypto';
import { tag } from '../der/der.ts';
import {
  contentOf,
  DerError,
  readBits,
  readBoolean,
  readCount,
  readDer,
  readInteger,
  readObjectId,
  readSequence,
} from '../der/read-der.ts';
import { checkHint, checkName, checkPublicKey, checkRevocationLists, checkValidity } from './check-encoding.ts';
import { type GeneralNames, generalNames, hostOfUri } from './general-names.ts';
import { type NameConstraints, nameConstraints } from './name-constraints.ts';
import { type Policies, readPolicies } from './policies.ts';
import { isTrustedAlgorithm } from './signature-algorithm.ts';

/** What decides whether a certificate may be part of a chain (RFC 5280, sections 4.1 and 4.2). */
export interface CertificateFacts {
  readonly certificate: X509Certificate;
  /** 1 to 3. */
  readonly version: number;
  /** The encoded names. An issuer's subject equals the `issuer` of the certificates that it signed, byte by byte. */
  readonly subject: string;
  readonly issuer: string;
  readonly publicKey: string;
  /** Whether the algorithm of its signature is known and secure. */
  readonly hasTrustedAlgorithm: boolean;
  /** From the basic constraints; undefined if the certificate has none. */
  readonly isAuthority: boolean | undefined;
  /** Maximum number of intermediate certificates below this one. */
  readonly pathLengthMax: number;
  /** Whether the key usage allows signing certificates. */
  readonly maySign: boolean;
  /** Object identifiers of the extended key usages. Empty if there is no restriction. */
  readonly usages: readonly string[];
  /** The subject's alternative names; undefined without the extension. */
  readonly names: GeneralNames | undefined;
  readonly constraints: NameConstraints | undefined;
  readonly policies: Policies;
  /** The values of all extensions, by identifier. */
  readonly extensions: ReadonlyMap<string, Extension>;
  /** Whether a critical extension is unknown, in which case the certificate must be refused. */
  readonly hasUnknownExtension: boolean;
}

export interface Extension {
  readonly critical: boolean;
  readonly value: Uint8Array;
}

const extensionId = {
  keyUsage: '2.5.29.15',
  alternativeNames: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  nameConstraints: '2.5.29.30',
  revocationLists: '2.5.29.31',
  policies: '2.5.29.32',
  policyMappings: '2.5.29.33',
  policyConstraints: '2.5.29.36',
  usages: '2.5.29.37',
  inhibitAnyPolicy: '2.5.29.54',
} as const;

const knownExtensions: ReadonlySet<string> = new Set(Object.values(extensionId));

/** The tags of an explicit `[0]`, which holds the version, and of the `[3]` with the extensions. */
const versionTag = 0xa0;
const extensionsTag = 0xa3;

/** Reads a certificate. Throws a `DerError` if Go would refuse it as malformed. */
export function certificateFacts(certificate: X509Certificate): CertificateFacts {
  const [signed, algorithm, signature] = readSequence(readDer(certificate.raw)[0]);
  const parts = readSequence(signed);
  const [counted] = parts[0]?.tag === versionTag ? readDer(parts.shift()?.content ?? new Uint8Array(0)) : [];
  const version = counted === undefined ? 1 : readCount(counted) + 1;
  if (version > 3) throw new DerError(`there is no version ${version}`);
  const [serial, signedAlgorithm, issuer, validity, subject, publicKey] = parts;
  if (((contentOf(serial, tag.integer)[0] ?? 0x80) & 0x80) !== 0) throw new DerError('the serial number is negative');
  readInteger(serial);
  readBits(signature);
  if (textOf(contentOf(signedAlgorithm, tag.sequence)) !== textOf(contentOf(algorithm, tag.sequence))) {
    throw new DerError('it names two different signature algorithms');
  }
  checkName(issuer);
  checkName(subject);
  checkValidity(validity);
  checkPublicKey(publicKey);
  const extensions = readExtensions(parts.find((part) => part.tag === extensionsTag)?.content);
  const elementOf = (id: string) => {
    const extension = extensions.get(id);
    if (extension === undefined) return undefined;
    const [element, ...more] = readDer(extension.value);
    if (element === undefined || more.length > 0) throw new DerError(`the extension ${id} must have one value`);
    return element;
  };
  const listed = elementOf(extensionId.alternativeNames);
  const names = listed && generalNames(readSequence(listed));
  for (const uri of names?.uris ?? []) hostOfUri(uri);
  const lists = elementOf(extensionId.revocationLists);
  if (lists !== undefined) checkRevocationLists(readSequence(lists));
  const constrained = elementOf(extensionId.nameConstraints);
  const constraints = constrained && nameConstraints(readSequence(constrained));
  const basic = elementOf(extensionId.basicConstraints);
  const limits = basic && readSequence(basic);
  const length = limits?.find((part) => part.tag === tag.integer);
  const usages = elementOf(extensionId.usages);
  const keyUsage = elementOf(extensionId.keyUsage);
  return {
    certificate,
    version,
    subject: textOf(contentOf(subject, tag.sequence)),
    issuer: textOf(contentOf(issuer, tag.sequence)),
    publicKey: textOf(contentOf(publicKey, tag.sequence)),
    hasTrustedAlgorithm: isTrustedAlgorithm(readSequence(algorithm)),
    isAuthority: limits && limits[0]?.tag === tag.boolean && readBoolean(limits[0]),
    pathLengthMax: length === undefined ? Number.POSITIVE_INFINITY : readCount(length),
    maySign: keyUsage === undefined || allowsSigning(readBits(keyUsage)),
    usages: usages === undefined ? [] : readSequence(usages).map((usage) => readObjectId(usage)),
    names,
    constraints,
    policies: readPolicies({
      policies: elementOf(extensionId.policies),
      mappings: elementOf(extensionId.policyMappings),
      constraints: elementOf(extensionId.policyConstraints),
      inhibitAny: elementOf(extensionId.inhibitAnyPolicy),
    }),
    extensions,
    hasUnknownExtension: [...extensions].some(([id, { critical }]) => {
      if (!critical) return false;
      if (id === extensionId.alternativeNames) return names === undefined || isEmpty(names);
      if (id === extensionId.nameConstraints) return constraints?.hasOtherKinds === true;
      return !knownExtensions.has(id);
    }),
  };
}

function readExtensions(bytes: Uint8Array | undefined): ReadonlyMap<string, Extension> {
  const extensions = new Map<string, Extension>();
  if (bytes === undefined) return extensions;
  for (const extension of readSequence(readDer(bytes)[0])) {
    const parts = readSequence(extension);
    const id = readObjectId(parts[0]);
    if (extensions.has(id)) throw new DerError(`there are two extensions with the identifier ${id}`);
    const critical = parts[1]?.tag === tag.boolean && readBoolean(parts[1]);
    const value = contentOf(parts.at(-1), tag.octetString);
    checkHint(id, critical, value);
    extensions.set(id, { critical, value });
  }
  return extensions;
}

/** An extension without any bit allows everything. Bits are numbered from the left; this one is 5. */
function allowsSigning(bits: Uint8Array): boolean {
  return bits.every((byte) => byte === 0) || ((bits[0] ?? 0) & 0x04) !== 0;
}

function isEmpty({ hosts, addresses, emails, uris }: GeneralNames): boolean {
  return hosts.length + addresses.length + emails.length + uris.length === 0;
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('latin1');
}

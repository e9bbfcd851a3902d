import { isIP } from 'node:net';
import { type DerElement, DerError } from '../der/read-der.ts';

/** Names of the kinds that Go verifies (RFC 5280, section 4.2.1.6). */
export interface GeneralNames {
  readonly hosts: readonly string[];
  readonly emails: readonly string[];
  readonly uris: readonly string[];
  /** 4 or 16 bytes each. In name constraints, a mask of the same length follows. */
  readonly addresses: readonly Uint8Array[];
  /** Whether there are names of other kinds, such as directory names. */
  readonly hasOtherKinds: boolean;
}

/** Tags of implicit `[1]`, `[2]`, `[6]` and `[7]`. */
const kind = { email: 0x81, host: 0x82, uri: 0x86, address: 0x87 } as const;
const kinds: readonly number[] = Object.values(kind);

/** The first 12 bytes of an IPv4 address that is written as an IPv6 address. */
const mappedPrefix = Buffer.from('00000000000000000000ffff', 'hex');

/** Sorts names by their kind. Throws a `DerError` if one is malformed. */
export function generalNames(elements: readonly DerElement[], addressBytes: readonly number[] = [4, 16]): GeneralNames {
  const ofKind = (wanted: number) => elements.filter((element) => element.tag === wanted);
  const texts = (wanted: number) => ofKind(wanted).map(({ content }) => asciiOf(content));
  const addresses = ofKind(kind.address).map(({ content }) => content);
  if (!addresses.every(({ length }) => addressBytes.includes(length))) throw new DerError('an IP address is malformed');
  // Such an address would be on both sides of the constraints for the two families.
  if (addresses.some((address) => mappedPrefix.equals(address.subarray(0, 12)))) {
    throw new DerError('an IPv4 address is written as an IPv6 address');
  }
  return {
    hosts: texts(kind.host),
    emails: texts(kind.email),
    uris: texts(kind.uri),
    addresses,
    hasOtherKinds: elements.some((element) => !kinds.includes(element.tag)),
  };
}

/** Whether a name is empty, or consists of labels of visible characters. */
export function isDomain(name: string): boolean {
  return name === '' || name.split('.').every((label) => /^[!-~]+$/.test(label));
}

/** Returns the host of a URI (RFC 3986), which is empty if it has none. Throws a `DerError` if the URI is malformed. */
export function hostOfUri(uri: string): string {
  const [, scheme, authority = '', path = '', fragment = ''] =
    /^([a-z][a-z\d+.-]*:)?(?:\/\/([^/?#]*))?([^?#]*)[^#]*(.*)$/is.exec(uri) ?? [];
  const [, user = '', host] =
    /^([\w.~!$&'()*+,;=:%@-]*@)?([\w.~!$&'()*+,;=-]*|\[[\da-f:.]+\])(?::\d*)?$/i.exec(authority) ?? [];
  const isOpaque = scheme !== undefined && !path.startsWith('/');
  const isMalformed =
    host === undefined ||
    !isDomain(host) ||
    (host.startsWith('[') && isIP(host.slice(1, -1)) !== 6) ||
    /[^ -~]/.test(uri) ||
    (scheme === undefined && /^[^/]*:/.test(path)) ||
    [user, isOpaque ? '' : path, fragment].some((part) => /%(?![\da-f]{2})/i.test(part));
  if (isMalformed) throw new DerError(`the URI ${JSON.stringify(uri)} is malformed`);
  return host;
}

function asciiOf(bytes: Uint8Array): string {
  if (bytes.some((byte) => byte > 0x7f)) throw new DerError('a name is not ASCII');
  return Buffer.from(bytes).toString('latin1');
}

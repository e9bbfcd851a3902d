import { tag } from './der/der.ts';
import { contentOf, type DerElement, DerError, readDer, readSequence } from './der/read-der.ts';
import { bytesOf, pemBlocks } from './pem.ts';

/** Serial numbers of revoked certificates, as upper-case hexadecimal without leading zeros (Node's form). */
export type RevokedSerials = ReadonlySet<string>;

/**
 * Reads all certificate revocation lists of a file, in DER or PEM format (RFC 5280, section 5). As in etcd, only the
 * serial numbers count. Signatures and dates are not checked, because the file comes from the operator's own disk.
 * Throws a `DerError` unless there is a list and all of them are whole: skipping one would let its clients in.
 */
export function readRevocationLists(file: Buffer): RevokedSerials {
  const blocks = pemBlocks(file).filter(({ type }) => type === 'X509 CRL');
  const text = file.toString('latin1');
  const edges = text.match(/-(BEGIN|END) X509 CRL/g) ?? [];
  if (edges.length !== 2 * blocks.length) throw new DerError('a PEM block is incomplete');
  // No text has the byte that begins an object identifier.
  if (blocks.length > 0 && file.includes(0x06)) throw new DerError('PEM is mixed with DER');
  const lists = (blocks.length > 0 ? blocks.map(bytesOf) : [file]).flatMap((bytes) => {
    if (bytes.length === 0) throw new DerError('it is empty');
    return readDer(bytes);
  });
  return new Set(lists.flatMap(entriesOf).map(serialOf));
}

/** Converts a certificate's serial number to the format of `RevokedSerials`. */
export function normalizeSerial(hexadecimal: string): string {
  return hexadecimal.toUpperCase().replace(/^0+(?=.)/, '');
}

function entriesOf(list: DerElement): DerElement[] {
  // The fields: version (optional), signature, issuer, this update, next update, entries and extensions (all optional).
  const fields = readSequence(readSequence(list)[0]);
  const [, , thisUpdate, ...rest] = fields.slice(fields[0]?.tag === tag.integer ? 1 : 0);
  if (thisUpdate?.tag !== tag.utcTime) contentOf(thisUpdate, tag.generalizedTime);
  const entries = rest.find((field) => field.tag === tag.sequence);
  return entries === undefined ? [] : readDer(entries.content);
}

function serialOf(entry: DerElement): string {
  const [serial] = readSequence(entry);
  return normalizeSerial(Buffer.from(contentOf(serial, tag.integer)).toString('hex'));
}

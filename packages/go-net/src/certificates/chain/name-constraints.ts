import { isIP } from 'node:net';
import { type DerElement, DerError, readDer, readSequence } from '../der/read-der.ts';
import { type GeneralNames, generalNames, hostOfUri, isDomain } from './general-names.ts';

/** Which names an authority may certify (RFC 5280, section 4.2.1.10). */
export interface NameConstraints {
  readonly permitted: GeneralNames;
  readonly excluded: GeneralNames;
  /** Whether there are constraints on kinds of names that are not verified here. */
  readonly hasOtherKinds: boolean;
}

/** Tags of explicit `[0]` and `[1]`. */
const permittedTag = 0xa0;
const excludedTag = 0xa1;

/** An address and a mask, of 4 or 16 bytes each. */
const rangeBytes = [8, 32];

/** Reads the content of the extension. Throws a `DerError` if it is malformed. */
export function nameConstraints(parts: readonly DerElement[]): NameConstraints {
  const rest = [...parts];
  const subtrees = (wanted: number) => {
    const part = rest[0]?.tag === wanted ? rest.shift() : undefined;
    const names = (part ? readDer(part.content) : []).map((subtree) => readSequence(subtree)[0]);
    if (!names.every((name) => name !== undefined)) throw new DerError('a name constraint is empty');
    return generalNames(names, rangeBytes);
  };
  const permitted = subtrees(permittedTag);
  const excluded = subtrees(excludedTag);
  if (rest.length > 0) throw new DerError('the name constraints have an unknown part');
  if (parts.every(({ content }) => content.length === 0)) throw new DerError('the name constraints are empty');
  const [malformed] = [permitted, excluded].flatMap(({ hosts, uris, emails }) => [
    ...hosts.filter((host) => !isDomainConstraint(host)),
    ...uris.filter((host) => !isDomainConstraint(host) || isIP(host) !== 0),
    ...emails.filter((email) => !(email.includes('@') ? isMailbox(email) : isDomainConstraint(email))),
  ]);
  if (malformed !== undefined) throw new DerError(`the name constraint "${malformed}" is malformed`);
  if (![...permitted.addresses, ...excluded.addresses].every(hasPrefixMask)) throw new DerError('a mask has gaps');
  return { permitted, excluded, hasOtherKinds: permitted.hasOtherKinds || excluded.hasOtherKinds };
}

/** Returns the first of the names that violates the constraints, with the reason. Undefined if all are allowed. */
export function violation(names: GeneralNames, { permitted, excluded }: NameConstraints): string | undefined {
  const check = <Name>(
    kind: string,
    name: Name,
    [allowed, refused]: readonly [readonly Name[], readonly Name[]],
    matches: (constraint: Name, name: Name, isExcluded: boolean) => boolean,
    text: string = String(name),
  ): string | undefined => {
    if (allowed.length > 0 && !allowed.some((constraint) => matches(constraint, name, false)))
      return `${kind} "${text}" is not permitted by any constraint`;
    return refused.some((constraint) => matches(constraint, name, true)) ? `${kind} "${text}" is excluded` : undefined;
  };
  for (const address of names.addresses) {
    const text = [...address].join('.');
    const problem = check('IP address', address, [permitted.addresses, excluded.addresses], isInRange, text);
    if (problem !== undefined) return problem;
  }
  for (const host of names.hosts) {
    if (!isDomain(host)) return `cannot parse dnsName "${host}"`;
    const problem = check('DNS name', host, [permitted.hosts, excluded.hosts], isInDomain);
    if (problem !== undefined) return problem;
  }
  for (const uri of names.uris) {
    const host = hostOfUri(uri);
    if (host === '' || host.startsWith('[') || isIP(host) !== 0) {
      return `URI "${uri}" cannot be matched against constraints`;
    }
    const problem = check('URI', host, [permitted.uris, excluded.uris], isInDomain, uri);
    if (problem !== undefined) return problem;
  }
  for (const email of names.emails) {
    if (!isMailbox(email)) return `cannot parse rfc822Name "${email}"`;
    const problem = check('email address', email, [permitted.emails, excluded.emails], isMailboxIn);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Whether it is an unquoted address. Quoted ones do not occur in certificates, and are refused. */
function isMailbox(email: string): boolean {
  const [, domain] = /^[\w!#$%&'*+/=?^`{|}~-]+(?:\.[\w!#$%&'*+/=?^`{|}~-]+)*@([^@]+)$/.exec(email) ?? [];
  return domain !== undefined && isDomain(domain);
}

function isDomainConstraint(domain: string): boolean {
  return domain !== '.' && isDomain(domain.replace(/^\./, ''));
}

/**
 * `example.com` stands for itself and all names below it, `.example.com` only for those below it. A wildcard is
 * excluded if it covers an excluded name.
 */
function isInDomain(constraint: string, name: string, isExcluded: boolean): boolean {
  const [domain, host] = [constraint.toLowerCase(), name.toLowerCase()];
  if (domain === '') return true;
  if (host === domain || host.endsWith(domain.startsWith('.') ? domain : `.${domain}`)) return true;
  return isExcluded && host.startsWith('*') && parentOf(host) !== '' && parentOf(domain) === parentOf(host);
}

const parentOf = (name: string) => name.replace(/^[^.]*/, '');

function isMailboxIn(constraint: string, email: string, isExcluded: boolean): boolean {
  const [local, domain = ''] = email.split('@');
  if (!constraint.includes('@')) return isInDomain(constraint, domain, isExcluded);
  const [wantedLocal, wantedDomain = ''] = constraint.split('@');
  return local === wantedLocal && domain.toLowerCase() === wantedDomain.toLowerCase();
}

function hasPrefixMask(range: Uint8Array): boolean {
  const bits = [...range.subarray(range.length / 2)].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return /^1*0*$/.test(bits);
}

function isInRange(range: Uint8Array, address: Uint8Array): boolean {
  if (range.length !== address.length * 2) return false;
  return address.every((byte, index) => {
    const mask = range[address.length + index] ?? 0;
    return (byte & mask) === ((range[index] ?? 0) & mask);
  });
}

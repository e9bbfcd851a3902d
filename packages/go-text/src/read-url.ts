/** The URL of a member or of one of its listeners. */
export interface MemberUrl {
  /** The spelling that etcd stores and derives ids from. */
  readonly text: string;
  readonly scheme: 'http' | 'https' | 'unix' | 'unixs';
  readonly isSecure: boolean;
  /**
   * The name or address to dial, without brackets and escapes: `db.test.`, `fe80::1%eth0`. Empty means this machine.
   * For a unix socket, the host that its name begins with, if any.
   */
  readonly host: string;
  /** The scheme's default if the URL has no colon for it. It may be above `portMax`. 0 for a unix socket. */
  readonly port: number;
  /** With its escapes. Empty for a unix socket. */
  readonly path: string;
  /** Undefined for `http` and `https`. */
  readonly socketPath: string | undefined;
  /** See `serverNameOf`. */
  readonly serverName: string;
  /** Why etcd would refuse it as the URL of a member, although it can be dialled. */
  readonly refusal: string | undefined;
}

/** The highest TCP port. */
export const portMax = 65_535;

const schemes = ['http', 'https', 'unix', 'unixs'] as const;

/** RFC 3986, appendix B. */
const components = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)(\?[^#]*)?(?:#(.*))?$/is;

/** The characters that each component has to escape. */
const unsafe = {
  user: /[^\w.~$&+,;=-]/g,
  host: /[^\w.~!$&'()*+,;=:[\]<>"-]/g,
  path: /[^\w.~$&+,/:;=@-]/g,
  fragment: /[^\w.~$&+,/:;=?@!()*-]/g,
};

/**
 * Reads a URL by the rules of Go, and so of etcd. Those of `URL` are a browser's: it takes `etcd.1` for a malformed
 * address, knows no zones (RFC 6874), and respells hosts and ports. Returns what is wrong with an unreadable one, in
 * etcd's words.
 */
export function readUrl(given: string): MemberUrl | string {
  const trimmed = given.replace(/^[\s\x85]+/, '').replace(/(?<![\s\x85])[\s\x85]+$/, '');
  const [, written, user, authority, path = '', query = '', fragment = ''] = components.exec(bytesOf(trimmed)) ?? [];
  const scheme = schemes.find((known) => known === written?.toLowerCase());
  const isUnix = scheme === 'unix' || scheme === 'unixs';
  const isOpaque = authority === undefined && !path.startsWith('/');
  const problem =
    (/[^ -~\x80-\uffff]/.test(trimmed.replace(/#.*/s, '')) && 'net/url: invalid control character in URL') ||
    (written === undefined && path.startsWith(':') && 'missing protocol scheme') ||
    (written === undefined && /^[^/]*:/.test(path) && 'first path segment in URL cannot contain colon') ||
    authorityProblem(authority ?? '', isUnix) ||
    (/[^\w.~!$&'()*+,;=:%@-]/.test(user ?? '') && 'net/url: invalid userinfo') ||
    [user ?? '', isOpaque ? '' : path, fragment].map(escapeProblem).find(Boolean);
  if (problem) return `parse ${JSON.stringify(trimmed)}: ${problem}`;
  if (scheme === undefined) return `URL scheme must be http, https, unix, or unixs: ${trimmed}`;

  const place = unescaped(authority ?? '');
  const login = user?.split(/:(.*)/s, 2).map((part) => escaped(unescaped(part), unsafe.user));
  const start = `${login ? `${login.join(':')}@` : ''}${escaped(place, unsafe.host)}`;
  const slashes = authority !== undefined && start + path !== '' ? '//' : '';
  const end =
    (isOpaque ? path : respelt(path, unsafe.path)) + query + (fragment && `#${respelt(fragment, unsafe.fragment)}`);
  const text = textOf(`${scheme}:${slashes}${start}${end}`);
  const isSecure = scheme === 'https' || scheme === 'unixs';
  if (isUnix) {
    const socketPath = textOf(isOpaque ? path : place + unescaped(path));
    const host = socketPath.replace(/[/:].*/s, '');
    const serverName = serverNameOf(host || 'localhost');
    return { text, scheme, isSecure, host, port: 0, path: '', socketPath, serverName, refusal: undefined };
  }
  const noPort = `URL address does not have the form "host:port": ${trimmed}`;
  const [, bracketed, plain, digits] = /^(?:\[([^[\]]*)\]|([^:[\]]*))(?::(\d*))?$/.exec(textOf(place)) ?? [];
  // An international name is dialled in its ASCII form (RFC 5891).
  const host = bracketed ?? (/[^ -~]/.test(plain ?? '') ? URL.parse(`http://${plain}`)?.hostname : undefined) ?? plain;
  if (host === undefined || place === '') return noPort;
  const port = digits === undefined ? (isSecure ? 443 : 80) : Number(digits);
  const refusal = digits === undefined ? noPort : path ? `URL must not contain a path: ${trimmed}` : undefined;
  const serverName = serverNameOf(host);
  return {
    text,
    scheme,
    isSecure,
    host,
    port,
    path: respelt(path, unsafe.path),
    socketPath: undefined,
    serverName,
    refusal,
  };
}

/** Reads a URL that etcd accepts for a member. For any other, throws what `errorOf` makes of the reason. */
export function checkUrl(given: string, errorOf: (problem: string) => Error): MemberUrl {
  const url = readUrl(given);
  if (typeof url === 'string') throw errorOf(url);
  if (url.refusal !== undefined) throw errorOf(url.refusal);
  return url;
}

/**
 * The name to send in a TLS handshake with a host (RFC 6066, section 3). It is empty for an address, and has no dot at
 * its end, or etcd would end the handshake.
 */
export function serverNameOf(host: string): string {
  return host.includes(':') || isIpv4(host) ? '' : host.replace(/(?<!\.)\.+$/, '');
}

/**
 * Corrects what people and templates put in brackets, and a URL does not allow there: a zone whose `%` is not escaped,
 * and a host that is not an IPv6 address.
 */
export function withValidBrackets(text: string): string {
  return text.replace(/^(\s*(?:https?:\/\/)?)\[([^\]]*)\]/i, (_, start: string, host: string) =>
    host.includes(':') ? `${start}[${host.replace(/%(25)?/, '%25')}]` : start + host,
  );
}

function isIpv4(host: string): boolean {
  return /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/.test(host);
}

function authorityProblem(authority: string, isUnix: boolean): string | undefined {
  if (authority.lastIndexOf('[') > 0) return 'invalid IP-literal';
  const [, literal, afterLiteral] = /^\[(.*)\](.*)$/s.exec(authority) ?? [];
  if (literal === undefined && authority.startsWith('[')) return "missing ']' in host";
  // The name of a socket may have several colons.
  const port = afterLiteral ?? (isUnix ? /:[^:]*$/ : /:.*/s).exec(authority)?.[0] ?? '';
  if (!/^(:\d*)?$/.test(port)) return `invalid port ${JSON.stringify(textOf(port))} after host`;
  const [host = '', zone] = literal === undefined ? [authority] : literal.split(/%25(.*)/s);
  const character = /[^\w.~!$&'()*+,;=:[\]<>"%\x80-\xff-]/.exec(host + (zone ?? ''));
  if (character) return `invalid character ${JSON.stringify(character[0])} in host name`;
  // A host may escape only what is not ASCII, and a zone only what needs no escape, and spaces.
  const needless =
    /%(?!25)[0-7][\da-f]/i.exec(host)?.[0] ??
    zone?.match(/%(?!2[05])[\da-f]{2}/gi)?.find((each) => unescaped(each).search(unsafe.host) === 0);
  if (needless) return `invalid URL escape "${needless}"`;
  const malformed = escapeProblem(host) ?? escapeProblem(zone ?? '');
  if (malformed || literal === undefined) return malformed;
  return zone !== '' && /^[\da-f:.]+$/i.test(host) && URL.canParse(`http://[${host}]`)
    ? undefined
    : 'invalid IP-literal';
}

function escapeProblem(component: string): string | undefined {
  const malformed = /%(?![\da-f]{2}).{0,2}/is.exec(component);
  return malformed ? `invalid URL escape ${JSON.stringify(textOf(malformed[0]))}` : undefined;
}

/** A path or a fragment keeps its spelling, unless it has a character that no URL may have. */
function respelt(component: string, unsafeThere: RegExp): string {
  return /^[\w.~!$&'()*+,;=:@[\]%/?-]*$/.test(component) ? component : escaped(unescaped(component), unsafeThere);
}

function escaped(bytes: string, unsafeThere: RegExp): string {
  return bytes.replace(unsafeThere, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
}

function unescaped(bytes: string): string {
  return bytes.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}

/** Escapes stand for bytes, so the work is done on strings with one character for each byte of UTF-8. */
function bytesOf(text: string): string {
  return text.replace(/[^\0-\x7f]+/g, (run) => unescaped(encodeURIComponent(run.toWellFormed())));
}

function textOf(bytes: string): string {
  return bytes.replace(/[\x80-\xff]+/g, (run) =>
    new TextDecoder().decode(Uint8Array.from(run, (byte) => byte.charCodeAt(0))),
  );
}

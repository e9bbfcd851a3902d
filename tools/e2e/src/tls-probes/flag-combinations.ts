import { createHash } from 'node:crypto';
import { hasManyCases } from '../programs/cases.ts';

/** A listener or a client, and the TLS flags that it gets. They are named as for a member's clients, without values. */
export interface Combination {
  readonly program: string;
  /** The schemes of its URLs, each after the kind of the URL unless that is the program's main one. */
  readonly urls: readonly string[];
  readonly flags: readonly string[];
}

type Choices = readonly (readonly string[])[];

const optional = (flag: string): Choices => [[], [flag]];
const product = (...all: Choices[]): Choices =>
  all.reduce((made, choices) => made.flatMap((each) => choices.map((choice) => [...each, ...choice])));
const combine = (program: string, layouts: Choices, ...choices: Choices[]): Combination[] =>
  layouts.flatMap((urls) => product(...choices).map((flags) => ({ program, urls, flags })));

/** The flags that are meant to keep somebody out. */
export const admission = ['trusted-ca-file', 'client-cert-auth', 'crl-file', 'allowed-cn', 'allowed-hostname'];

const pair = ['cert-file', 'key-file'];
const usable: Choices = [pair, ['auto-tls']];
const unusable: Choices = [[], ['cert-file'], ['key-file'], ['cert-file', 'auto-tls'], ['key-file', 'auto-tls']];
const everyAdmission = product(...admission.map(optional));
const noneOrMost: Choices = [[], admission.slice(0, 4)];
const limits: Choices = [['min-1.3'], ['max-1.2'], ['min-1.3', 'max-1.2'], ['suites'], ['suites', 'min-1.3']];

/**
 * One side of a member. Listeners share their settings, so one start tries several. Without a usable certificate, what
 * it would check does not matter, but each kind of URL must stop the start by itself. Two kinds of names exclude each
 * other whatever else is set.
 */
function sideOfMember(program: string, together: readonly string[], apart: Choices): Combination[] {
  const hasBothNames = (flags: readonly string[]) => admission.slice(3).every((name) => flags.includes(name));
  const distinct = everyAdmission.filter((flags) => !hasBothNames(flags) || flags.length === admission.length);
  return [
    ...combine(program, [together], usable, distinct),
    ...combine(program, [['https']], [[...pair, 'auto-tls']], noneOrMost),
    ...combine(program, [['https']], unusable, noneOrMost),
    ...combine(program, [['http']], [pair, ...unusable.slice(0, 3), ['auto-tls']], noneOrMost),
    ...combine(program, apart, [[], pair, [...pair, 'trusted-ca-file'], [...pair, 'crl-file']]),
    ...combine(program, [['https']], [pair], limits),
  ];
}

const ofProxy = product(optional('trusted-ca-file'), optional('crl-file'));

/** Every combination for programs that listen, without those that are equivalent to another. */
export const listeners: readonly Combination[] = [
  ...sideOfMember(
    'clients',
    ['https', 'http', 'metrics https', 'metrics http'],
    [['http', 'metrics https'], ['web https'], ['http', 'metrics unixs']],
  ),
  ...sideOfMember('peers', ['https', 'http'], []),
  ...combine('grpc-proxy', [['any']], [...usable, [...pair, 'auto-tls'], ...unusable], ofProxy),
  ...combine(
    'grpc-proxy',
    [
      ['any', 'metrics https'],
      ['any', 'metrics http'],
    ],
    [[], ...usable, [...pair, 'trusted-ca-file']],
  ),
  ...combine('grpc-proxy', [['any']], [[], pair], limits),
  ...combine('gateway', [['any']], optional('trusted-ca-file'), optional('insecure-discovery')),
];

function client(program: string, ...more: Choices[]): Combination[] {
  const schemes = [['any'], ['http'], ['https']];
  return [
    ...combine(
      program,
      schemes,
      [[], ['cert', 'key']],
      optional('cacert'),
      optional('insecure-skip-tls-verify'),
      ...more,
    ),
    ...combine(program, [['any'], ['https']], [['cert'], ['key']]),
  ];
}

/** The same for programs that connect. */
export const clients: readonly Combination[] = [
  ...client('quoratectl', optional('insecure-transport=false')),
  ...client('grpc-proxy'),
  ...client('discovery', optional('insecure-transport=false')),
];

export const titleOf = ({ program, urls, flags }: Combination): string =>
  `${program} at ${urls.join(', ')} with ${flags.join(' ') || 'no flags'}`;

/** All with many cases. Otherwise those with the given titles, and `count` more that `QUORATE_SEED` chooses. */
export function sampleOf(all: readonly Combination[], count: number, titles: readonly string[] = []): Combination[] {
  const unknown = titles.filter((title) => !all.some((each) => titleOf(each) === title));
  if (unknown.length > 0) throw new Error(`no such combination: ${unknown.join('; ')}`);
  const rank = (each: Combination) =>
    createHash('sha256')
      .update(`${process.env.QUORATE_SEED || 1} ${titleOf(each)}`)
      .digest()
      .readUInt32BE();
  const drawn = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, hasManyCases ? undefined : count);
  return all.filter((each) => drawn.includes(each) || titles.includes(titleOf(each)));
}

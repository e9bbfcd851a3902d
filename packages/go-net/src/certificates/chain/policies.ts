import { tag } from '../der/der.ts';
import { contentOf, type DerElement, DerError, readCount, readObjectId, readSequence } from '../der/read-der.ts';

const anyPolicy = '2.5.29.32.0';

/** What a certificate says about policies. */
export interface Policies {
  readonly own: readonly string[];
  readonly mappings: readonly (readonly [string, string])[];
  /** Each of these takes effect once this many more certificates have followed. */
  readonly explicitIn: number;
  readonly noMappingIn: number;
  readonly noAnyIn: number;
}

interface Link {
  readonly subject: string;
  readonly issuer: string;
  readonly policies: Policies;
}

/**
 * Whether a chain, from the leaf to its anchor, has a policy in common if one of its authorities demands that (RFC
 * 5280, section 6.1). Which policy it is does not matter.
 */
export function policiesAreValid(chain: readonly Link[]): boolean {
  const below = chain.slice(0, -1).reverse();
  const [leaf] = chain;
  let explicitIn = chain.length;
  let noMappingIn = chain.length;
  let noAnyIn = chain.length;
  let valid: ReadonlySet<string> = new Set([anyPolicy]);
  for (const facts of below) {
    const isLeaf = facts === leaf;
    const isSelfIssued = facts.subject === facts.issuer;
    const { own, mappings, ...limits } = facts.policies;
    valid = commonPolicies(valid, own, noAnyIn > 0 || (isSelfIssued && !isLeaf));
    if (isLeaf) break;
    if (noMappingIn > 0 && mappings.some((pair) => pair.includes(anyPolicy))) return false;
    valid = mapped(valid, mappings, noMappingIn > 0);
    const step = isSelfIssued ? 0 : 1;
    explicitIn = Math.min(Math.max(explicitIn - step, 0), limits.explicitIn);
    noMappingIn = Math.min(Math.max(noMappingIn - step, 0), limits.noMappingIn);
    noAnyIn = Math.min(Math.max(noAnyIn - step, 0), limits.noAnyIn);
  }
  const isDemanded = explicitIn <= 1 || leaf?.policies.explicitIn === 0;
  return below.length === 0 || !isDemanded || valid.size > 0;
}

function commonPolicies(valid: ReadonlySet<string>, own: readonly string[], allowsAny: boolean): ReadonlySet<string> {
  const common = own.filter((policy) => policy !== anyPolicy && (valid.has(policy) || valid.has(anyPolicy)));
  return new Set(own.includes(anyPolicy) && allowsAny ? [...common, ...valid] : common);
}

/** Replaces an authority's policies with those that it calls equivalent, or drops them if that is forbidden. */
function mapped(
  valid: ReadonlySet<string>,
  mappings: readonly (readonly [string, string])[],
  isAllowed: boolean,
): ReadonlySet<string> {
  const replaced = new Set(mappings.map(([from]) => from));
  const kept = [...valid].filter((policy) => !replaced.has(policy));
  const added = mappings.flatMap(([from, to]) => (valid.has(from) || valid.has(anyPolicy) ? [to] : []));
  return new Set(isAllowed ? [...kept, ...added] : kept);
}

/** A UUID, the largest number in the identifier of a policy, has this many bits. */
const policyBitsMax = 128;

/** Reads the values of the four extensions. Throws a `DerError` if one is malformed. */
export function readPolicies(
  values: Readonly<Record<'policies' | 'mappings' | 'constraints' | 'inhibitAny', DerElement | undefined>>,
): Policies {
  const partsOf = (value: DerElement | undefined) => (value === undefined ? [] : readSequence(value));
  const idOf = (element: DerElement | undefined) => readObjectId(element, policyBitsMax);
  const own = partsOf(values.policies).map((policy) => idOf(readSequence(policy)[0]));
  if (new Set(own).size < own.length) throw new DerError('a policy is listed twice');
  const mappings = partsOf(values.mappings)
    .map(readSequence)
    .map(([from, to]) => [idOf(from), idOf(to)] as const);
  // Tags of implicit `[0]` and `[1]`.
  const [explicit, mapping] = [0x80, 0x81].map((id) => partsOf(values.constraints).find((part) => part.tag === id));
  const { inhibitAny } = values;
  if (inhibitAny !== undefined) contentOf(inhibitAny, tag.integer);
  const countOf = (element: DerElement | undefined) => (element ? readCount(element) : Number.POSITIVE_INFINITY);
  return { own, mappings, explicitIn: countOf(explicit), noMappingIn: countOf(mapping), noAnyIn: countOf(inhibitAny) };
}

import { parseBoolean } from '@quorate/go-text';
import { ConfigError } from './config-error.ts';
import { FlagValueError } from './flag-kind.ts';

type Stage = 'ALPHA' | 'BETA';

/** Every feature gate of etcd 3.7, with its stage and default. */
const gates = {
  StopGRPCServiceOnDefrag: { stage: 'ALPHA', open: false },
  TxnModeWriteWithSharedBuffer: { stage: 'BETA', open: true },
  InitialCorruptCheck: { stage: 'ALPHA', open: false },
  CompactHashCheck: { stage: 'ALPHA', open: false },
  LeaseCheckpoint: { stage: 'ALPHA', open: false },
  LeaseCheckpointPersist: { stage: 'ALPHA', open: false },
  SetMemberLocalAddr: { stage: 'ALPHA', open: false },
  FastLeaseKeepAlive: { stage: 'BETA', open: true },
  PriorityRequest: { stage: 'ALPHA', open: false },
} as const satisfies Record<string, { stage: Stage; open: boolean }>;

export type FeatureGate = keyof typeof gates;

/** Which optional features are enabled. */
export type FeatureGates = Readonly<Record<FeatureGate, boolean>>;

const gateNames = Object.keys(gates).filter((name): name is FeatureGate => name in gates);

/** Each gate with its stage, as labelled in `etcd_server_feature_enabled`. */
export function featureStages(): readonly { readonly name: FeatureGate; readonly stage: Stage }[] {
  return gateNames.map((name) => ({ name, stage: gates[name].stage }));
}

/** Parses the gates named in a text. Throws a `FlagValueError`. */
export function parseGatePairs(text: string): Map<string, boolean> {
  const pairs = new Map<string, boolean>();
  for (const part of text.split(',')) {
    if (part.trim() === '') continue;
    const equals = part.indexOf('=');
    const name = (equals < 0 ? part : part.slice(0, equals)).trim();
    if (equals < 0)
      throw new FlagValueError(`missing bool value for ${name}; --feature-gates is a list like ${gateNames[0]}=true`);
    const text = part.slice(equals + 1).trim();
    const value = parseBoolean(text);
    if (value === undefined) {
      throw new FlagValueError(
        `invalid value of ${name}=${text}, err: strconv.ParseBool: parsing "${text}": invalid syntax`,
      );
    }
    if (name !== 'AllAlpha' && name !== 'AllBeta' && !Object.hasOwn(gates, name)) {
      throw new FlagValueError(`unrecognized feature gate: ${name}`);
    }
    pairs.set(name, value);
  }
  return pairs;
}

/**
 * Parses `A=true,B=false`. `AllAlpha` and `AllBeta` set every gate of that stage that is not listed itself. Throws a
 * `FlagValueError` for an unknown gate or a value that is not a boolean, and a `ConfigError` for an invalid
 * combination.
 */
export function parseFeatureGates(text: string): FeatureGates {
  const given = parseGatePairs(text);
  const result: Record<FeatureGate, boolean> = Object.assign(
    {},
    ...gateNames.map((name) => ({ [name]: gates[name].open })),
  );
  for (const name of gateNames) {
    const all = given.get(gates[name].stage === 'ALPHA' ? 'AllAlpha' : 'AllBeta');
    if (all !== undefined) result[name] = all;
  }
  for (const [name, open] of given) {
    if (name === 'AllAlpha' || name === 'AllBeta') continue;
    const known = gateNames.find((gate) => gate === name);
    if (known !== undefined) result[known] = open;
  }
  if (result.LeaseCheckpointPersist && !result.LeaseCheckpoint) {
    throw new ConfigError(
      'invalid',
      'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint',
    );
  }
  return Object.freeze(result);
}

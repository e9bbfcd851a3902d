import { formatGoDuration } from '@quorate/go-text';
import type { Logger } from '@quorate/ports';
import { exponentialBackoffMs } from '@quorate/ports';
import { ConfigError } from '../config/config-error.ts';
import { urlTexts } from '../config/etcd-url.ts';
import { type InitialCluster, readInitialCluster } from '../config/initial-cluster.ts';
import { type Registration, type Registry, RegistryError } from './registry.ts';
import { isTemporary } from './service-error.ts';

/** The first pause between two attempts, in milliseconds. Each further one is twice as long, as in etcd. */
const pauseMsMin = 2_000;
const pauseMsMax = 256_000;

/** Maximum length of a registration in characters: enough for a name and dozens of URLs. */
const registrationCharsMax = 10_000;

/** The part of a {@link Registry} that joining needs. */
export type JoinedRegistry = Pick<Registry, 'ownKey' | 'size' | 'registrations' | 'register' | 'changeAfter'>;

/** Waits for a number of milliseconds. */
export type Pause = (ms: number) => Promise<unknown>;

/**
 * Registers this member and waits until the planned number of members have registered; the first ones found the
 * cluster. Can be repeated after a crash, because a registered member keeps its place. Throws a {@link RegistryError}
 * if the token cannot be used.
 *
 * @param self this member, formatted as in `--initial-cluster`
 */
export async function joinRegistry(
  registry: JoinedRegistry,
  self: string,
  logger: Logger,
  pause: Pause,
): Promise<InitialCluster> {
  const patiently = <T>(reason: string, work: () => Promise<T>) => withRetries(reason, work, logger, pause);
  await patiently('cluster status check', () => placesOf(registry));
  await patiently('register member itself', () => registry.register(self));
  logger.info('register member itself successfully', { memberKey: registry.ownKey, memberInfo: self });
  for (let known = 0; ;) {
    const { size, founders, revision } = await patiently('cluster status check', () => placesOf(registry));
    for (const { key, value } of founders.slice(known)) {
      logger.info('found peer from discovery service', { memberKey: key, memberInfo: value });
    }
    if (founders.length === size) return clusterOf(founders);
    if (founders.length > known) {
      logger.info('waiting for peers from discovery service', { clusterSize: size, 'found-peers': founders.length });
    }
    known = founders.length;
    const onInterrupted = (error: Error) =>
      logger.warn('lost the connection to the discovery service while waiting for peers', { error: error.message });
    await patiently('wait for peers', () => registry.changeAfter(revision, onInterrupted));
  }
}

/** Returns the members that have a place in the cluster. Throws if all places are taken and this member has none. */
async function placesOf(registry: JoinedRegistry) {
  const size = await registry.size();
  const { registrations, revision } = await registry.registrations();
  const founders = registrations.filter(({ value }) => value.includes('=')).slice(0, size);
  const long = founders.find(({ value }) => value.length > registrationCharsMax);
  if (long) throw new RegistryError(`discovery: invalid peer URL: ${long.key} holds ${long.value.length} characters`);
  if (founders.length === size && !founders.some(({ key }) => key === registry.ownKey)) {
    throw new RegistryError('discovery: cluster is full');
  }
  return { size, founders, revision };
}

async function withRetries<T>(reason: string, work: () => Promise<T>, logger: Logger, pause: Pause): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      if (!isTemporary(error)) throw error;
      const pauseMs = exponentialBackoffMs(attempt, pauseMsMin, pauseMsMax);
      const backoff = formatGoDuration(pauseMs);
      logger.warn('retry connecting to discovery service', { reason, backoff, error: error.message });
      await pause(pauseMs);
    }
  }
}

/**
 * Lists the founders as `--initial-cluster` would. Any registration may be wrong, so each must have a unique name and
 * unique URLs.
 */
function clusterOf(founders: readonly Registration[]): InitialCluster {
  const members = founders.flatMap(({ key, value }) => [...membersIn(key, value)]);
  const cluster: InitialCluster = new Map(members.toSorted(([one], [other]) => (one < other ? -1 : 1)));
  const text = founders.map(({ value }) => value).join(',');
  if (cluster.size < founders.length || members.length > founders.length) {
    throw new RegistryError(
      `discovery cluster ${text} has members with the same name: give each member its own --name, and start all of them with a new token`,
    );
  }
  const urls = members.flatMap(([, own]) => urlTexts(own));
  if (new Set(urls).size < urls.length) throw new RegistryError(`discovery cluster ${text} has duplicate url`);
  return cluster;
}

function membersIn(key: string, value: string): InitialCluster {
  try {
    return readInitialCluster(value);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new RegistryError(`discovery: invalid peer URL: ${key} holds ${JSON.stringify(value.slice(0, 200))}`);
  }
}

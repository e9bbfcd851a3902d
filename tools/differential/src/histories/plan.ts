import { SeededRandom } from '@quorate/ports/simulated';
import type { EtcdRelease } from '@quorate/real-etcd';
import { Chooser } from '../requests/chooser.ts';

/** The ways of `docs/coming-from-etcd.md`. Each leads in both directions. */
export type Way = 'directories' | 'joining' | 'snapshot';

/** The outline of a history. */
export interface Plan {
  /** The release that founds the cluster, and those that it is upgraded to. */
  readonly releases: readonly [EtcdRelease, ...EtcdRelease[]];
  readonly way: Way;
  readonly holdsVersion: boolean;
  readonly wayBack: Way;
  readonly releaseBack: EtcdRelease;
  readonly settings: Readonly<Record<string, string>>;
}

const pasts: readonly (readonly [weight: number, releases: Plan['releases']])[] = [
  [3, ['3.4', '3.5.16']],
  [2, ['3.4', '3.5']],
  [1, ['3.4', '3.5.1', '3.5.16']],
  [1, ['3.4', '3.5.16', '3.5']],
  [2, ['3.4', '3.5', '3.6']],
  [1, ['3.5.1']],
  [1, ['3.5.1', '3.5.16']],
  [1, ['3.5.1', '3.5', '3.6']],
  [4, ['3.5.16']],
  [2, ['3.5.16', '3.5']],
  [2, ['3.5.16', '3.5', '3.6']],
  [3, ['3.5']],
  [1, ['3.5', '3.6']],
  [1, ['3.5', '3.6', '3.7']],
  [2, ['3.6']],
  [1, ['3.6', '3.7']],
  [2, ['3.7']],
];

const ways: readonly (readonly [number, Way])[] = [
  [3, 'directories'],
  [2, 'joining'],
  [1, 'snapshot'],
];

/** The same for every history. Most of them save time. */
export const commonSettings = {
  ETCD_STRICT_RECONFIG_CHECK: 'false',
  ETCD_BCRYPT_COST: '4',
  ETCD_HEARTBEAT_INTERVAL: '200',
  GOMAXPROCS: '1',
  ETCD_LOGGER: 'zap',
  // Quorate would otherwise disarm NOSPACE.
  ETCD_AUTO_DEFRAG_RATIO: '0',
};

export function planOf(seed: number): Plan {
  const choose = new Chooser(new SeededRandom(seed).fork('plan'));
  const releases = choose.weighted(pasts);
  const last = releases.at(-1) ?? releases[0];
  const holdsVersion = choose.percent(60);
  const releaseBack = holdsVersion ? last : choose.oneOf(['3.5', '3.6', '3.7', '3.7'] as const);
  const way = choose.weighted(ways);
  const wanted = holdsVersion || releaseBack !== '3.5' ? choose.weighted(ways) : 'snapshot';
  // etcd does not join a cluster during a downgrade.
  const wayBack = !holdsVersion && releaseBack === '3.6' && wanted === 'joining' ? 'directories' : wanted;
  const settings = {
    ...commonSettings,
    // An empty variable counts as unset, which holds the version too.
    ETCD_HOLD_CLUSTER_VERSION: holdsVersion && seed % 2 === 1 ? '' : String(holdsVersion),
    // A repair would hide that a member cannot use its files.
    ETCD_AUTO_REPAIR: String(choose.percent(30)),
    ETCD_SNAPSHOT_COUNT: choose.oneOf(['3', '20', '20', '100', '100000']),
    ETCD_SNAPSHOT_CATCHUP_ENTRIES: choose.oneOf(['2', '5000']),
    // etcd 3.6 does not start on keys of the v2 API.
    ETCD_ENABLE_V2: String(choose.percent(50) && last < '3.6' && releaseBack < '3.6'),
  };
  return { releases, way, holdsVersion, wayBack, releaseBack, settings };
}

export function describePlan({ releases, way, holdsVersion, wayBack, releaseBack }: Plan): string {
  const hold = holdsVersion ? ', version held' : '';
  return `etcd ${releases.join(', ')}; to Quorate by ${way}${hold}; back to ${releaseBack} by ${wayBack}`;
}

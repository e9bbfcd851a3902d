import { wantedEtcd } from '@quorate/protocol/conventions';
import { suspendedFeatures } from '../conditions/suspended-features.ts';
import { type ClusterView, metricOf, namesOf } from './cluster-view.ts';
import { type Finding, found, noted } from './finding.ts';
import { wayBackOf } from './way-back.ts';

/** Before 3.5.20, etcd does not store promotions and changed peer URLs in its database. */
const forgetfulEtcd = /^3\.5\.1?\d(?!\d)/;

/** An etcd that is too old for a migration, a way back that is about to close, and members that differ in version. */
export function versionFindings(view: ClusterView): Finding[] {
  return [
    ...outdatedEtcdFindings(view),
    ...closingFindings(view),
    ...suspendedFindings(view),
    ...mixtureFindings(view),
  ];
}

function outdatedEtcdFindings({ members }: ClusterView): Finding[] {
  const etcds = members.filter(({ status }) => status !== undefined && status.build === undefined);
  const isMixed = members.some(({ status }) => status?.build !== undefined);
  return [...Map.groupBy(etcds, ({ status }) => status?.version ?? '')].flatMap(([version, running]): Finding[] => {
    const wanted = wantedEtcd(version);
    if (wanted === undefined) return [];
    const upgrade = { members: namesOf(running), version, wanted };
    const more = forgetfulEtcd.test(version) ? (['etcd-outdated/forgetful'] as const) : [];
    if (!isMixed) return [found('note', [{ key: 'etcd-outdated/before', ...upgrade }, ...more], '')];
    const seen = `etcd ${version} applies some writes that Quorate refuses, so the members can diverge.`;
    return [found('warning', [{ key: 'etcd-outdated/mixed', ...upgrade }, ...more], seen)];
  });
}

function closingFindings(view: ClusterView): Finding[] {
  const wayBack = wayBackOf(view);
  if (!wayBack?.isClosing) return [];
  const advice = { key: 'way-back-closing/unheld', version: wayBack.clusterVersion } as const;
  return [found('warning', advice, 'No member holds the cluster version.')];
}

function suspendedFindings({ members }: ClusterView): Finding[] {
  return (Object.keys(suspendedFeatures) as (keyof typeof suspendedFeatures)[]).flatMap((feature) => {
    const off = members.filter((member) => metricOf(member, 'quorate_feature_suspended', { feature }) === 1);
    return off.length === 0
      ? []
      : [found('note', `hint/${feature}`, `The feature ${feature} is off at ${namesOf(off)}.`)];
  });
}

function mixtureFindings({ members }: ClusterView): Finding[] {
  const statuses = members.flatMap(({ status }) => status ?? []);
  const etcds = new Set(statuses.flatMap(({ version, build }) => (build === undefined ? [version] : [])));
  const builds = new Set(statuses.flatMap(({ build }) => build ?? []));
  const differing = (what: string, all: ReadonlySet<string>): Finding[] =>
    all.size < 2 ? [] : [noted('note', `The members run different ${what}: ${[...all].sort().join(', ')}.`)];
  return [...differing('versions of etcd', etcds), ...differing('builds of Quorate', builds)];
}

import { wantedEtcd } from '@quorate/protocol/internal';
import { type ClusterView, namesOf } from './cluster-view.ts';
import type { Finding } from './finding.ts';
import { wayBackOf } from './way-back.ts';

/** Before 3.5.20, etcd does not store promotions and changed peer URLs in its database. */
const forgetfulEtcd = /^3\.5\.1?\d(?!\d)/;

/** An etcd that is too old for a migration, a way back that is about to close, and members that differ in version. */
export function versionFindings(view: ClusterView): Finding[] {
  return [...outdatedEtcdFindings(view), ...closingFindings(view), ...mixtureFindings(view)];
}

function outdatedEtcdFindings({ members }: ClusterView): Finding[] {
  const etcds = members.filter(({ status }) => status !== undefined && status.build === undefined);
  const isMixed = members.some(({ status }) => status?.build !== undefined);
  return [...Map.groupBy(etcds, ({ status }) => status?.version ?? '')].flatMap(([version, running]): Finding[] => {
    const wanted = wantedEtcd(version);
    if (wanted === undefined) return [];
    const upgrade = `upgrade ${namesOf(running)} from etcd ${version} to ${wanted} or a later patch release`;
    const advice = isMixed
      ? `etcd ${version} applies some writes that Quorate refuses, so the members can diverge: ${upgrade}. Until then, let clients use only the Quorate members.`
      : `Before a migration to Quorate, ${upgrade}.`;
    const forgets = forgetfulEtcd.test(version)
      ? ' It keeps promotions and changed peer URLs only in its log and its .snap files, so upgrade it before you go to etcd 3.6 too. If you cannot, migrate the whole data directory, and run doctor again after each member.'
      : '';
    return [{ level: isMixed ? 'warning' : 'note', condition: 'etcd-outdated', text: advice + forgets }];
  });
}

function closingFindings(view: ClusterView): Finding[] {
  const wayBack = wayBackOf(view);
  if (!wayBack?.isClosing) return [];
  const text = `No member holds the cluster version. It rises as soon as no member runs etcd ${wayBack.clusterVersion}, which can then no longer start. To keep the way back open, restart the Quorate members without hold-cluster-version=false.`;
  return [{ level: 'warning', condition: 'way-back-closing', text }];
}

function mixtureFindings({ members }: ClusterView): Finding[] {
  const statuses = members.flatMap(({ status }) => status ?? []);
  const etcds = new Set(statuses.flatMap(({ version, build }) => (build === undefined ? [version] : [])));
  const builds = new Set(statuses.flatMap(({ build }) => build ?? []));
  const differing = (what: string, all: ReadonlySet<string>): Finding[] =>
    all.size < 2 ? [] : [{ level: 'note', text: `The members run different ${what}: ${[...all].sort().join(', ')}.` }];
  return [...differing('versions of etcd', etcds), ...differing('builds of Quorate', builds)];
}

import { adviceOf } from '../conditions/advice.ts';
import { type ClusterView, type MemberView, metricOf } from './cluster-view.ts';
import { readMetrics } from './metrics-text.ts';

/** The cluster version, and whether an etcd older than Quorate can still take over the members' data. */
export interface WayBack {
  /** Such as `3.5`. */
  readonly clusterVersion: string;
  /** Undefined if no member runs Quorate. */
  readonly isOpen: boolean | undefined;
  /** Whether the version rises as soon as no member runs an older etcd. */
  readonly isClosing: boolean;
  readonly text: string;
}

/** The oldest minor version of etcd that can take over Quorate's files. */
const minorMin = 5;

/** Undefined if no member tells the cluster version. */
export function wayBackOf({ members }: ClusterView): WayBack | undefined {
  // A member that is behind may not know yet that the version has risen.
  const minor = Math.max(...members.flatMap(clusterMinorsOf));
  if (minor < 0) return undefined;
  const clusterVersion = `3.${minor}`;
  const said = (isOpen: boolean | undefined, rest: string, isClosing = false): WayBack => ({
    clusterVersion,
    isOpen,
    isClosing,
    text: `The cluster version is ${clusterVersion}.${rest && ` ${rest}`}`,
  });
  const ours = members.flatMap(({ status }) => (status?.build === undefined ? [] : [status]));
  if (ours.length === 0 || minor < minorMin) return said(undefined, '');
  if (ours.every(({ version }) => minorOf(version) <= minor)) {
    return said(false, `The way back to an etcd older than ${clusterVersion} is closed.`);
  }
  const way = `The way back to etcd ${clusterVersion}`;
  if (ours.some(({ storageVersion = '' }) => minorOf(storageVersion) > minor)) {
    return said(false, `${way} opens when every member has lowered its storage version.`);
  }
  if (ours.some(({ isDowngrading }) => isDowngrading)) return said(true, `${way} is open: a downgrade is in progress.`);
  const holds = members.map(holdsVersion);
  if (holds.includes(true)) {
    return said(true, `${way} is open. ${adviceOf('hint/close-way-back')}`);
  }
  return said(true, `${way} is still open.`, !holds.includes(undefined));
}

/** Undefined if its metrics could not be read. */
function holdsVersion(member: MemberView): boolean | undefined {
  if (member.status !== undefined && member.status.build === undefined) return false;
  const held = metricOf(member, 'quorate_holds_cluster_version');
  return held === undefined ? undefined : held === 1;
}

function clusterMinorsOf({ metrics = '' }: MemberView): number[] {
  const name = 'etcd_cluster_version';
  const samples = readMetrics(metrics, new Set([name])).get(name) ?? [];
  return samples.filter(({ value }) => value === 1).map(({ labels }) => minorOf(labels.cluster_version ?? ''));
}

/** 5 for `3.5.30`; -1 for an unknown version. */
function minorOf(version: string): number {
  return Number(/^3\.(\d+)/.exec(version)?.[1] ?? -1);
}

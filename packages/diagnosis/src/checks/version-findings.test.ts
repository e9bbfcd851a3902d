import { expect, it } from 'vitest';
import type { ClusterView, MemberStatus, MemberView } from './cluster-view.ts';
import { versionFindings } from './version-findings.ts';
import { wayBackOf } from './way-back.ts';

type Running = Pick<MemberView, 'metrics'> & Partial<MemberStatus>;

const at = (version: string) =>
  `etcd_cluster_version{cluster_version="3.0"} 0\netcd_cluster_version{cluster_version="${version}"} 1\n`;
const etcd = (version: string): Running => ({ version, metrics: at(version.slice(0, 3)) });
const quorate = (cluster: string, holds?: 0 | 1, status: Running = {}): Running => ({
  version: '3.7.1',
  build: '0.3.0 (aaaaaaaa)',
  metrics: at(cluster) + (holds === undefined ? '' : `quorate_holds_cluster_version ${holds}\n`),
  ...status,
});

function viewOf(running: readonly (Running | undefined)[]): ClusterView {
  const members = running.map((each, index) => ({
    id: `${index + 1}`,
    name: `m${index + 1}`,
    clientUrls: [],
    peerUrls: [],
    isLearner: false,
    error: undefined,
    status: each as MemberStatus | undefined,
    metrics: each?.metrics,
  }));
  return { timeMs: 0, clusterId: 'c', servingId: '1', members, alarms: [] };
}

const findings = (...running: (Running | undefined)[]) =>
  versionFindings(viewOf(running)).map(({ level, text }) => `${level}: ${text}`);

it.each([
  [[etcd('3.5.36')], undefined, /^The cluster version is 3\.5\.$/],
  [[etcd('3.5.36'), quorate('3.5', 1)], true, /3\.5\. The way back to etcd 3\.5 is open\. To close it/],
  [[quorate('3.6', 0), quorate('3.6', 1)], true, /etcd 3\.6 is open/],
  [[quorate('3.5')], true, /is still open\.$/],
  [[quorate('3.5', 1), quorate('3.7', 0)], false, /3\.7\. The way back to an etcd older than 3\.7 is closed/],
  [[quorate('3.6', 0, { isDowngrading: true, storageVersion: '3.7.0' })], false, /opens when/],
  [[quorate('3.6', 0, { isDowngrading: true, storageVersion: '3.6.0' })], true, /a downgrade is in progress/],
])('says whether the way back is open, case %#', (running, isOpen, text) => {
  expect(wayBackOf(viewOf(running))).toMatchObject({ isOpen, text: expect.stringMatching(text), isClosing: false });
  expect(findings(...running)).toEqual([]);
});

it('says nothing of the way back without the metrics', () => {
  expect(wayBackOf(viewOf([{ version: '3.7.1' }, undefined]))).toBeUndefined();
});

it('warns before the way back closes, unless a member may hold the version', () => {
  expect(findings(etcd('3.6.14'), quorate('3.6', 0))).toEqual([
    expect.stringMatching(/^warning: No member holds the cluster version.* etcd 3\.6/),
  ]);
  expect(findings(undefined, quorate('3.6', 0))).toEqual([]);
});

it.each([
  ['3.4.23', '3.5.36', false],
  ['3.5.2', '3.5.36', true],
  ['3.5.19', '3.5.36', true],
  ['3.5.20', '3.5.36', false],
  ['3.5.35', '3.5.36', false],
  ['3.6.13', '3.6.14', false],
  ['3.7.0', '3.7.1', false],
])('etcd %s needs an upgrade to %s', (version, wanted, forgets) => {
  const upgrade = `upgrade m1 and m2 from etcd ${version} to ${wanted}`;
  const [alone = '', ...others] = findings(etcd(version), etcd(version));
  expect(alone).toContain(`note: Before a migration to Quorate, ${upgrade}`);
  expect([alone.includes('keeps promotions'), others]).toEqual([forgets, []]);
  expect(findings(etcd(version), etcd(version), quorate(version.slice(0, 3), 1))).toEqual([
    expect.stringMatching(`^warning: .* ${upgrade}`),
  ]);
});

it('a setting that has no effect for the sake of etcd is noted', () => {
  const withCheckpoints = (isOff: 0 | 1): Running => {
    const running = quorate('3.5', 1);
    return {
      ...running,
      metrics: `${running.metrics}quorate_feature_suspended{feature="lease-checkpoints"} ${isOff}\n`,
    };
  };
  expect(findings(withCheckpoints(0), withCheckpoints(0))).toEqual([]);
  expect(findings(etcd('3.5.36'), withCheckpoints(1))).toEqual([
    expect.stringMatching(/^note: The feature lease-checkpoints is off at m2\. While a member runs etcd/),
  ]);
});

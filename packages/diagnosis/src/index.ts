export { agreementOf } from './checks/agreement-findings.ts';
export { callerText, heldMany, holderOf, laggingRevisions } from './checks/client-findings.ts';
export { type ClusterSource, isUnknownMethod, refusalIn } from './checks/cluster-source.ts';
export {
  type Alarm,
  type Certificate,
  type ClusterView,
  endpointOf,
  type GivenEndpoint,
  isInCluster,
  leaderOf,
  type MemberStatus,
  type MemberView,
  nameOf,
  quorumOf,
  votersOf,
} from './checks/cluster-view.ts';
export { type CommandWords, commandWith, quoratectl, withUser } from './checks/commands.ts';
export { damageOf } from './checks/damage-findings.ts';
export { watchedBytesMax } from './checks/etcd-stall.ts';
export { type Finding, found, noted } from './checks/finding.ts';
export { findingsOf } from './checks/findings.ts';
export {
  formatBytes,
  formatCount,
  formatDuration,
  formatMs,
  formatShare,
  formatTime,
  hexId,
  plural,
} from './checks/format.ts';
export { joinFlags } from './checks/join-flags.ts';
export { lostQuorumPlan } from './checks/lost-quorum.ts';
export { readCluster } from './checks/read-cluster.ts';
export { leaderlessView, memberIdIn } from './checks/read-leaderless.ts';
export { recoveryFindingsIn } from './checks/recovery-findings.ts';
export { stopAnswersOf } from './checks/stop-answers.ts';
export { wayBackOf } from './checks/way-back.ts';
export { type ConditionName, conditions } from './conditions/conditions.ts';

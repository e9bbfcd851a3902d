export type { ClusterView, Machine, Mounts, Network, Peers, Services, Witness } from './assembly/machine.ts';
export type { InitialCluster, MemberSettings } from './assembly/member-settings.ts';
export { type RunningMember, runMember } from './assembly/run-member.ts';
export type { BackupStorage, MemberBackups } from './backup/member-backups.ts';
export { Defragmenter } from './defragmentation/defragmenter.ts';
export { quotaBytesDefault } from './member-options.ts';
export { bootMember } from './recovery/boot-member.ts';
export { refusalOf } from './recovery/replacements.ts';
export { hasRun, isMarkedForPromotion, markedForPromotion } from './recovery/successor.ts';

export { bootMember } from './boot/boot-member.ts';
export { requestTimeoutMsOf } from './member-options.ts';
export { openOrRejoin } from './replacement/open-or-rejoin.ts';
export type {
  ClusterView,
  InitialSettings,
  RejoinOptions,
  RejoinPeers,
  Witness,
} from './replacement/rejoin-options.ts';
export { refusalOf } from './replacement/replacements.ts';
export { hasRun, isMarkedForPromotion, markedForPromotion } from './replacement/successor.ts';

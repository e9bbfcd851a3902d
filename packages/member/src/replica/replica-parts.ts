import { hexId } from '@quorate/protocol/conventions';
import { limits } from '@quorate/scheduler';
import { startingFingerprint } from '../boot/boot-log.ts';
import type { BootedMember } from '../boot/open-state.ts';
import { Applier } from '../state/apply/applier.ts';
import { SlowApplies } from '../state/apply/slow-applies.ts';
import { SpaceQuota } from '../state/apply/space-quota.ts';
import { Callers } from '../state/auth/callers.ts';
import { Permissions } from '../state/auth/entry-permissions.ts';
import { Logins, type LoginsOptions } from '../state/auth/logins.ts';
import { createNode } from './create-node.ts';
import { LeaderTransfer } from './leadership/leader-transfer.ts';
import { Leadership } from './leadership/leadership.ts';
import { Succession } from './leadership/succession.ts';
import { Successors } from './leadership/successors.ts';
import { confirmsLeader } from './lease/confirms-leader.ts';
import { LeaseProposals } from './lease/lease-proposals.ts';
import { LeaseRequests } from './lease/lease-requests.ts';
import type { Lifecycle } from './lifecycle.ts';
import { EntryApplier } from './loop/entry-applier.ts';
import { RaftLoop } from './loop/raft-loop.ts';
import { type MemberOptions, requestTimeoutMsOf } from './member-options.ts';
import { MembershipRequests, type MembershipRequestsOptions } from './membership/membership-requests.ts';
import { RoleCorrections } from './membership/role-corrections.ts';
import { OriginGate } from './peers/origin-gate.ts';
import { PeerDirectory } from './peers/peer-directory.ts';
import { ProgressWatch } from './progress-watch.ts';
import { contextBytes, LinearizableReads } from './read/linearizable-reads.ts';
import { LaggingMembers } from './snapshots/lagging-members.ts';
import { LogCatchUp } from './snapshots/log-catch-up.ts';
import { LogSnapshots } from './snapshots/log-snapshots.ts';
import { SnapshotExchange } from './snapshots/snapshot-exchange.ts';
import { ClusterVersion } from './version/cluster-version.ts';
import { announces, EntrySupport, runsQuorate } from './version/entry-support.ts';
import { RevisionRaise } from './version/revision-raise.ts';
import { Abstention } from './voting/abstention.ts';
import { AwaitedVoters } from './voting/awaited-voters.ts';
import { LogGuard } from './voting/log-guard.ts';
import { PositionExchange } from './voting/position-exchange.ts';
import { ForwardedProposals } from './write-path/forwarded-proposals.ts';
import { PendingWrites } from './write-path/pending-writes.ts';
import { PrefixQuotas } from './write-path/prefix-quotas.ts';
import { type AppliedProgress, ProposalFence } from './write-path/proposal-fence.ts';
import { RequestIds, randomOfStart } from './write-path/request-ids.ts';
import { WritePath } from './write-path/write-path.ts';
import { WriteTimeouts } from './write-path/write-timeouts.ts';

/** etcd's `--warning-apply-duration`. */
const warningApplyMsDefault = 100;

export type ReplicaParts = ReturnType<typeof replicaParts>;
type Consensus = ReturnType<typeof consensusParts>;
type Requests = ReturnType<typeof requestParts>;
type Core = Consensus & Requests & ReturnType<typeof snapshotParts>;

/** Puts a replica together from its open files. Each part gets the options and parts that it uses. Nothing runs yet. */
export function replicaParts(options: MemberOptions, booted: BootedMember, lifecycle: Lifecycle) {
  const consensus = consensusParts(options, booted, lifecycle);
  const requests = requestParts(options, booted, consensus, (): AppliedProgress => applying.applier.progress);
  const serving = { ...consensus, ...requests };
  const core: Core = { ...serving, ...snapshotParts(options, booted, serving, lifecycle) };
  const applying = applyingParts(options, booted, core, lifecycle);
  const leases = leaseParts(options, booted, core);
  return { state: booted.state, ...core, ...applying, ...leases, ...membershipParts(options, booted, core) };
}

/** Raft, its connections, and who leads and votes. */
function consensusParts(options: MemberOptions, booted: BootedMember, lifecycle: Lifecycle) {
  const { clock, disk, logger, measures, failpoints, electionMs, heartbeatMs, leaderPriority } = options;
  const { log, storage } = booted;
  const { memberId, clusterId, wal } = log;
  const { membership, consistentIndex } = booted.state;
  const { sharing } = booted.state.store;
  // Nearly all parts need these.
  const basics = {
    memberId,
    clock,
    logger,
    measures,
    failpoints,
    electionMs,
    requestTimeoutMs: requestTimeoutMsOf(options),
  };
  const gate = new OriginGate(booted, (): boolean => lifecycle.isAt('serving') && leadership.hasLeader);
  const transport = options.createTransport({ memberId, clusterId, fingerprint: startingFingerprint(log), gate });
  const peers = new PeerDirectory(memberId, transport);
  const isReachable = (id: bigint) => transport.activeSinceMs(id) !== undefined;
  const node = createNode(memberId, booted, options);
  const writer = options.wrapLog(wal);
  const loop = new RaftLoop({ clock, failpoints, sharing, node, storage, log: writer, tickMs: heartbeatMs });
  const schedule = () => loop.schedule();
  const unappliedEntries = () => loop.committedIndex - consistentIndex.index;
  const isLearner = () => membership.get(memberId)?.isLearner ?? false;
  const leadership = new Leadership({ ...basics, term: () => loop.term, isLearner });
  const successors = new Successors({ clock, node, transport, electionMs });
  const leading = { ...basics, node, leadership, successors };
  const transfer = new LeaderTransfer({ ...leading, membership, schedule });
  const succession = new Succession({
    ...leading,
    heartbeatMs,
    leaderPriority,
    storage,
    loop,
    transfer,
    unappliedEntries,
  });
  const progress = new ProgressWatch({ clock, electionMs, node });
  const guard = new LogGuard(booted, node, lifecycle.fail);
  const awaited = new AwaitedVoters({ clock, disk, logger, lostMemberIds: options.lostMemberIds }, booted);
  const voting = { booted, node, loop, transport, guard, awaited };
  const positions = new PositionExchange({ ...basics, ...voting, disk, lifecycle, positionsOf: options.positionsOf });
  const abstention = new Abstention({ ...basics, ...voting, positions, membersOf: options.membersOf });
  const running = { basics, gate, transport, peers, isReachable, node, loop, schedule, unappliedEntries };
  return { ...running, leadership, successors, transfer, succession, progress, guard, awaited, positions, abstention };
}

/** The way of reads and writes, from their authorization to their response. */
function requestParts(options: MemberOptions, booted: BootedMember, parts: Consensus, applied: () => AppliedProgress) {
  const { clock, logger, measures, electionMs, quotaBytes, learnersMax } = options;
  const { basics, transport, node, loop, leadership, schedule, unappliedEntries } = parts;
  const { memberId, requestTimeoutMs } = basics;
  const { log, state } = booted;
  const { consistentIndex, auth, tokens, lessor, store } = state;
  const { sharing } = store;
  const random = randomOfStart(options, memberId, log.snapshot.index + log.entries.length);
  const ids = new RequestIds(memberId, random);
  const readsIf = (mayAsk: () => boolean) => {
    const requestReadIndex = (context: bigint) => {
      if (mayAsk()) node.readIndex(contextBytes(context));
    };
    const queue = new LinearizableReads({
      ...basics,
      timeoutMs: requestTimeoutMs,
      source: {
        nextContext: () => ids.nextId(),
        requestReadIndex,
        scheduleFlush: schedule,
      },
    });
    queue.applied(consistentIndex.index);
    return queue;
  };
  // A member that cannot write fails its health checks, which are reads, even if it is the only one.
  const reads = readsIf(() => loop.logStalledMs < electionMs);
  // Leases run out meanwhile, so it must still renew them. A quorum confirms a leader without its disks.
  const leaseReads = readsIf(() => true);
  const reading = { reads, leaseReads, readQueues: [reads, leaseReads] };
  const barrier = () => reads.barrier();

  const permissions = new Permissions(auth, lessor);
  const quota = new SpaceQuota({ memberId, state, quotaBytes, sharing });
  const prefixQuotas = new PrefixQuotas(options.prefixQuotas ?? [], store, logger);
  const fence: ProposalFence = new ProposalFence({ random, pendingWrites: () => pending.list(), applied });
  const pending = new PendingWrites({
    clock,
    ids,
    timeoutMs: requestTimeoutMs,
    bytesMax: sharing.bytesMax(limits.writes),
    timeouts: new WriteTimeouts({ ...basics, state, leadership, transport, fence }),
    onAnswered: ({ kind }, succeeded, seconds) => {
      if (kind !== 'confChange') measures.requests.observe(kind, succeeded, seconds);
    },
  });
  sharing.follow(limits.writes, (bytes) => pending.resize(bytes));
  const support = new EntrySupport({ memberId, learnersMax, state, transport });
  const writes = new WritePath({
    clock,
    ids,
    fence,
    pending,
    permissions,
    barrier,
    quota,
    prefixQuotas,
    state,
    support,
    requestBytesMax: options.requestBytesMax,
    prioritisesLeaseRevoke: options.prioritisesLeaseRevoke,
    unappliedEntries,
    onQueued: schedule,
  });
  const callers = new Callers({ auth, tokens, appliedIndex: () => consistentIndex.index, barrier });
  const { passwords, passwordChecksMax } = options.auth;
  const propose: LoginsOptions['propose'] = (request, raw) => writes.propose('authenticate', request, raw);
  const logins = new Logins({ ...basics, auth, tokens, barrier, passwords, passwordChecksMax, propose });
  const authorization = { callers, permissions, logins };
  const forwarded = new ForwardedProposals(basics);
  return {
    ids,
    ...reading,
    barrier,
    permissions,
    quota,
    prefixQuotas,
    pending,
    support,
    writes,
    authorization,
    forwarded,
  };
}

/** What keeps the log short, and what catches up members that it has left behind. */
function snapshotParts(
  options: MemberOptions,
  booted: BootedMember,
  parts: Consensus & Requests,
  lifecycle: Lifecycle,
) {
  const { clock, disk, walSegmentBytes, walDirectory } = options;
  const { snapshotEntries, catchUpEntries, walSegmentsMax, snapshotFilesMax, freeLogBytes } = options;
  const { basics, transport, node, loop, isReachable, leadership, support, writes } = parts;
  const { layout, recovery, state, storage } = booted;
  const { wal, snapshot } = booted.log;
  const lagging = new LaggingMembers(clock, node, isReachable);
  const sending = { ...basics, disk, layout, state, transport, lagging };
  const log = { node, storage, snapshotIndex: snapshot.index };
  const retention = { snapshotEntries, catchUpEntries, walSegmentsMax, snapshotFilesMax, freeLogBytes, walDirectory };
  const exchange = new SnapshotExchange({ ...sending, wal, recovery });
  const writing = { ...basics, state, wal, onFailure: lifecycle.fail };
  const snapshots = new LogSnapshots({ ...writing, ...log, ...retention, exchange, lagging });
  const raise = new RevisionRaise({
    ...basics,
    booted,
    lifecycle,
    leadership,
    support,
    node,
    snapshots,
    proposeAsLeader: (...request) => writes.proposeAsLeader(loop.term, 'revisionRaise', ...request),
  });
  const withheldFrom = raise.withheldFrom.bind(raise);
  const catchUp = new LogCatchUp({ ...sending, ...log, walSegmentBytes, loop, withheldFrom });
  return { exchange, catchUp, snapshots, raise };
}

/** What applies committed entries, and follows the cluster's version. */
function applyingParts(options: MemberOptions, { state, bootstrap }: BootedMember, parts: Core, lifecycle: Lifecycle) {
  const { clock, logger, measures, electionMs, remote, downgradeCheckMs, holdsClusterVersion } = options;
  const { basics, node, loop, peers, leadership, schedule, writes, pending, permissions, quota, snapshots } = parts;
  const { membership, clusterStore, lessor } = state;
  let begunTerm = 0;
  const version = new ClusterVersion({
    ...basics,
    remote,
    downgradeCheckMs,
    holdsClusterVersion,
    membership,
    clusterStore,
    urlsOf: (member) => peers.urlsOf(member),
    onFailure: lifecycle.fail,
    isLeader: () => leadership.isLeader && begunTerm === loop.term,
    propose: (...request) => writes.propose(...request),
    proposeAsLeader: (...request) => writes.proposeAsLeader(loop.term, ...request),
    forceSnapshot: () => (loop.isStopped ? Promise.resolve(false) : snapshots.force()),
  });

  const slowApplies = new SlowApplies(options.warningApplyMs ?? warningApplyMsDefault, logger, measures);
  const onClusterVersion = (text: string) => version.applied(text);
  const applier = new EntryApplier({
    ...basics,
    node,
    state,
    joinedIds: bootstrap.state === 'existing' ? bootstrap.members.map(({ id }) => id) : [],
    slowApplies,
    onClusterVersion,
    applier: new Applier({ state, permissions, quota, proposeAlarm: writes.proposeAlarm, logger, onClusterVersion }),
    writes: pending,
    onApplied: options.onApplied,
    onFirstRun: (entry) => parts.gate.onFirstRun(entry),
    // A leader has now applied all earlier entries, so it may renew and expire leases. Until then it may still have to
    // apply first entries of earlier terms.
    onTermBegun: (term) => {
      // The next turn proposes again what the earlier leader has lost.
      schedule();
      if (!leadership.isLeader || term !== loop.term) return;
      begunTerm = term;
      lessor.promote(electionMs);
      version.check();
    },
    onMemberChanged: (change, member) => {
      peers.follow(change, member);
      // At its start, etcd 3.5 replays the changes of members since the last snapshot, and would drop a second learner.
      const isSecondLearner = change.kind === 'add' && membership.list().filter((each) => each.isLearner).length > 1;
      if (isSecondLearner && clusterStore.clusterVersion?.startsWith('3.5.')) snapshots.coverCurrentEntry();
      if (change.kind !== 'remove' || member.id !== basics.memberId) return;
      logger.warn('server has been removed from the cluster', { 'local-member-id': hexId(member.id) });
      // Gives the other members time to learn that the removal is committed.
      clock.setTimer(electionMs, () => lifecycle.end({ kind: 'removed' }));
    },
  });
  return { version, slowApplies, applier };
}

function leaseParts(options: MemberOptions, { state }: BootedMember, parts: Core) {
  const { basics, node, loop, leadership, transport, writes, leaseReads, support } = parts;
  const { membership, consistentIndex, auth, lessor, store } = state;
  const log = { node, loop, writes, appliedIndex: () => consistentIndex.index };
  const checkpoints = options.leaseCheckpointSeconds !== undefined;
  const leaseProposals = new LeaseProposals({ ...basics, ...log, lessor, auth, support, checkpoints });
  const leases = new LeaseRequests({
    ...basics,
    remote: options.remote,
    lessor,
    leadership,
    barrier: (asker) =>
      asker && confirmsLeader(asker, node, membership.list())
        ? leaseReads.upTo(node.committedIndex)
        : leaseReads.barrier(),
    asker: () => ({ memberId: node.id, term: node.term }),
    authRevision: () => (auth.isEnabled ? auth.revision : 0),
    revision: () => store.revision,
    leaderUrls: () => membership.get(leadership.leaderId)?.peerUrls ?? [],
    takesBatches: () => runsQuorate(transport, leadership.leaderId),
    takesQuestionBatches: () => announces(transport, leadership.leaderId, 'batchesLeaseTimes') === true,
    confirmLeadership: () => leaseReads.leadership(),
    revoke: (id) => leaseProposals.revoke(id),
  });
  return { leaseProposals, leases };
}

function membershipParts(options: MemberOptions, booted: BootedMember, parts: Core) {
  const { remote, strictReconfigCheck } = options;
  const { basics, node, transport, isReachable, leadership, writes, barrier, support } = parts;
  const { state, storage } = booted;
  const propose: MembershipRequestsOptions['propose'] = (change) => writes.proposeConfChange(change);
  const changing = { ...basics, node, propose };
  const checking = { strictReconfigCheck, membership: state.membership, transport, leadership, support, barrier };
  return {
    propose,
    membershipRequests: new MembershipRequests({ ...changing, ...checking, remote }),
    roles: new RoleCorrections(booted.demotedIds, { ...changing, storage, state, isReachable, barrier }),
  };
}

import type { Random } from '@quorate/ports';
import { isLocalThread, none } from './message/message.ts';
import { RaftError } from './raft-error.ts';
import type { Storage } from './storage/storage.ts';

/** How a leader makes sure that it still leads before it answers a read (thesis, section 6.4). */
export type ReadOnlyOption =
  /** With a round of heartbeats for each read (section 6.4.1). Correct whatever the clocks do. */
  | 'safe'
  /**
   * With its lease, without any messages (section 6.4.2). Reads may be stale if a clock or a process stops for a while.
   */
  | 'lease-based';

/** The source of randomness for elections. */
export type ElectionRandom = Pick<Random, 'below'>;

/** The configuration of a node. Fields without a default are required. */
export interface RaftConfig {
  /**
   * This node's id: any 64-bit value except 0 and the two highest, which stand for no node and for the local storage
   * threads. Danger: if two nodes share an id, or a node keeps its id after it lost its disk, it can vote twice in a
   * term. A machine that lost its disk must come back under a new id.
   */
  readonly id: bigint;

  /**
   * Ticks without a message from a leader after which a follower campaigns. Each election waits a random number of
   * ticks from `electionTicks` to `2 × electionTicks − 1`, so that votes rarely split (paper, section 5.2). Must be
   * above `heartbeatTicks`; ten times that is a good value. Danger: if it is as short as a heartbeat's round trip or a
   * pause of the process, leaders change needlessly. With `checkQuorum` it is also how long a leader without quorum
   * stays in office.
   */
  readonly electionTicks: number;

  /** Ticks between a leader's heartbeats, at least 1. They also carry the commit index and confirm reads. */
  readonly heartbeatTicks: number;

  /**
   * The stored log and state. Danger: if a storage forgets a vote or an entry that it reported as written, two leaders
   * can be elected in one term, or committed entries can be lost.
   */
  readonly storage: Storage;

  /** Picks the election timeouts. Danger: nodes with the same sequence can split votes forever. */
  readonly random: ElectionRandom;

  /**
   * The last index that the state machine has applied, when the node restarts. Default: what the storage's snapshot
   * covers. Entries up to it are not returned again. It must be in the log, and counts as committed even if a crash
   * left a lower commit index. The storage's configuration must include all configuration changes up to it. Danger: if
   * it is too high, the state machine misses entries. If it is too low, the state machine must recognise entries that
   * it has already applied.
   */
  readonly appliedIndex?: number;

  /**
   * Let other threads write the log and apply entries, driven by messages (thesis, section 10.2), so that the next
   * batch can fill while the last one is being synced. Default false. See {@link Ready}. Danger: the responses in a
   * MsgStorageAppend may be delivered only once the write is on disk, and MsgStorageAppend messages must be processed
   * in order.
   */
  readonly asyncStorageWrites?: boolean;

  /**
   * With `asyncStorageWrites`, let a follower apply committed entries before its own disk has them, as a node without
   * that option always may. Default false. Danger: neither the state machine nor a snapshot may become durable ahead
   * of the log, and a configuration change must wait for it.
   */
  readonly applyUnstable?: boolean;

  /**
   * Send new entries only to the followers that made up the quorum first after the last tick, and to the others once
   * they are committed. That saves messages while few entries are under way. Default false. If one of the chosen is
   * late, entries wait until the next tick, or {@link RawNode.replicateToAll}.
   */
  readonly thrifty?: boolean;

  /**
   * Name this node's term in its read requests, so that they count as its confirmation of the leader. Where the two are
   * a quorum, as in a group of three, a follower's read takes one round trip instead of two. It relies on no clock.
   * Default false. Nodes may differ in it, and a leader that runs etcd-io/raft ignores the term.
   */
  readonly readsConfirmLeader?: boolean;

  /**
   * Maximum bytes of entries (encoded) in one append. No limit by default. A single entry is always sent, whatever its
   * size. A smaller value lets a slow follower recover without holding up the others. A larger one means less overhead.
   * Must not be above `inflightBytesMax`. etcd: 1 MiB.
   */
  readonly messageBytesMax?: number;

  /**
   * Maximum bytes of entries (encoded) returned in Readys and not yet reported as applied. A single entry is always
   * returned, whatever its size. Default `messageBytesMax`. Limits the memory and time that one Ready takes.
   */
  readonly committedBytesPerReadyMax?: number;

  /**
   * Bytes of uncommitted proposals (data only) at which a leader drops further ones. No limit by default. It keeps a
   * leader without quorum from filling its memory and disk. A single proposal of any size is accepted if nothing else
   * is uncommitted, and empty entries always are.
   */
  readonly uncommittedBytesMax?: number;

  /**
   * Unacknowledged appends to one follower at which the leader waits for a response; at least 1. Match it to the
   * transport's buffer: appends that do not fit are lost and sent again. etcd: 512.
   */
  readonly inflightMessagesMax: number;

  /**
   * Bytes of unacknowledged data to one follower at which the leader waits. No limit by default; otherwise at least
   * `messageBytesMax`.
   */
  readonly inflightBytesMax?: number;

  /**
   * Make a leader step down if it has not heard from a quorum for `electionTicks`, and make nodes ignore candidates
   * while they hear from a leader (thesis, sections 6.2 and 4.2.3). Default false; etcd: true. Without it a partitioned
   * leader keeps accepting proposals that can never commit. A leader also steps down if its own disk has stored nothing
   * for `electionTicks` although the others have committed more. All nodes should have the same value.
   */
  readonly checkQuorum?: boolean;

  /**
   * Ask whether an election could be won before starting one (thesis, section 9.6), so that a node that was cut off
   * does not depose a leader when it comes back. Default false; etcd: true. Works best with `checkQuorum`.
   */
  readonly preVote?: boolean;

  /**
   * Default `safe`. `lease-based` needs `checkQuorum`, and relies on bounded clock drift between the nodes: see the
   * warning at {@link ReadOnlyOption}. {@link RawNode.forgetLeader} does nothing with it, because that would break the
   * lease.
   */
  readonly readOnly?: ReadOnlyOption;

  /**
   * Have a follower drop proposals instead of forwarding them to the leader. Default false. Useful if a proposal
   * depends on the proposer's clock or identity. The proposer must then find the leader itself.
   */
  readonly disableProposalForwarding?: boolean;

  /**
   * Accept configuration changes that the current configuration does not allow, because another one is pending or it is
   * already joint. Default false: such a change becomes an empty entry. Danger: the application must then reject them
   * itself, in the same way on all nodes.
   */
  readonly disableConfChangeValidation?: boolean;

  /**
   * Make a leader step down at once when it is removed or becomes a learner. Default false: it keeps replicating its
   * log, accepts no proposals, and steps down when it sees a higher term (thesis, section 4.2.2).
   */
  readonly stepDownOnRemoval?: boolean;
}

/** A configuration with all defaults filled in. */
export type ResolvedConfig = Required<RaftConfig>;

function check(condition: boolean, text: string): void {
  if (!condition) throw new RaftError('INVALID_CONFIG', text);
}

function isWhole(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

function isLimit(value: number): boolean {
  return value === Number.POSITIVE_INFINITY || isWhole(value);
}

/**
 * Fills in the defaults and checks every field.
 *
 * @throws {RaftError} `INVALID_CONFIG`, with a message that says what is wrong
 */
export function resolveConfig(config: RaftConfig): ResolvedConfig {
  const messageBytesMax = config.messageBytesMax ?? Number.POSITIVE_INFINITY;
  const resolved: ResolvedConfig = {
    id: config.id,
    electionTicks: config.electionTicks,
    heartbeatTicks: config.heartbeatTicks,
    storage: config.storage,
    random: config.random,
    appliedIndex: config.appliedIndex ?? 0,
    asyncStorageWrites: config.asyncStorageWrites ?? false,
    applyUnstable: config.applyUnstable ?? false,
    thrifty: config.thrifty ?? false,
    readsConfirmLeader: config.readsConfirmLeader ?? false,
    messageBytesMax,
    committedBytesPerReadyMax: config.committedBytesPerReadyMax ?? messageBytesMax,
    uncommittedBytesMax: config.uncommittedBytesMax ?? Number.POSITIVE_INFINITY,
    inflightMessagesMax: config.inflightMessagesMax,
    inflightBytesMax: config.inflightBytesMax ?? Number.POSITIVE_INFINITY,
    checkQuorum: config.checkQuorum ?? false,
    preVote: config.preVote ?? false,
    readOnly: config.readOnly ?? 'safe',
    disableProposalForwarding: config.disableProposalForwarding ?? false,
    disableConfChangeValidation: config.disableConfChangeValidation ?? false,
    stepDownOnRemoval: config.stepDownOnRemoval ?? false,
  };
  checkIdentity(resolved);
  checkTicks(resolved);
  checkLimits(resolved);
  return resolved;
}

function checkIdentity({ id, storage, random, appliedIndex }: ResolvedConfig): void {
  check(typeof id === 'bigint' && id >= 0n && id < 1n << 64n, 'the id must be a bigint of 64 bits');
  check(id !== none, 'cannot use none as id');
  check(!isLocalThread(id), 'cannot use local target as id');
  check(storage !== undefined && storage !== null, 'storage cannot be nil');
  check(typeof random?.below === 'function', 'random must have a method below');
  check(isWhole(appliedIndex), 'the applied index must be a whole number, 0 or more');
}

function checkTicks({ electionTicks, heartbeatTicks }: ResolvedConfig): void {
  check(isWhole(heartbeatTicks) && heartbeatTicks > 0, 'heartbeat tick must be greater than 0');
  check(isWhole(electionTicks) && electionTicks > heartbeatTicks, 'election tick must be greater than heartbeat tick');
}

function checkLimits(config: ResolvedConfig): void {
  const { messageBytesMax, committedBytesPerReadyMax, uncommittedBytesMax } = config;
  check(isLimit(messageBytesMax), 'the size limit of a message must be a whole number, 0 or more');
  check(
    isLimit(committedBytesPerReadyMax) && committedBytesPerReadyMax > 0,
    'the limit of committed bytes per ready must be greater than 0',
  );
  check(
    isLimit(uncommittedBytesMax) && uncommittedBytesMax > 0,
    'the limit of uncommitted bytes must be greater than 0',
  );
  check(
    isLimit(config.inflightMessagesMax) && config.inflightMessagesMax > 0,
    'max inflight messages must be greater than 0',
  );
  check(
    isLimit(config.inflightBytesMax) &&
      (config.inflightBytesMax === Number.POSITIVE_INFINITY || config.inflightBytesMax >= messageBytesMax),
    'max inflight bytes must be >= max message size',
  );
  check(
    config.readOnly === 'safe' || config.readOnly === 'lease-based',
    `unknown read-only option "${config.readOnly}"`,
  );
  check(
    config.readOnly !== 'lease-based' || config.checkQuorum,
    'CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased',
  );
}

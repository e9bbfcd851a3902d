import { assert } from '@quorate/ports';
import { type ConfChangeSingle, ConfChangeType } from '@quorate/protocol';
import { none } from '../message/message.ts';
import { isJoint } from '../tracker/configuration.ts';
import type { Progress } from '../tracker/progress.ts';
import type { TrackedConfiguration, Tracker } from '../tracker/tracker.ts';
import { unfit } from './conf-change.ts';

/**
 * The next configuration while it is being assembled. It is a copy, so a change that fails half-way leaves the current
 * one untouched.
 */
export class Draft {
  readonly voters: Set<bigint>;
  readonly votersOutgoing: Set<bigint>;
  readonly learners: Set<bigint>;
  readonly learnersNext: Set<bigint>;
  autoLeave: boolean;
  readonly #byId = new Map<bigint, Progress>();
  readonly #tracker: Tracker;
  readonly #lastIndex: number;

  /** @param lastIndex the last index of the log, where a new node is probed first */
  constructor(tracker: Tracker, lastIndex: number) {
    const { configuration } = tracker;
    this.voters = new Set(configuration.voters);
    this.votersOutgoing = new Set(configuration.votersOutgoing);
    this.learners = new Set(configuration.learners);
    this.learnersNext = new Set(configuration.learnersNext);
    this.autoLeave = configuration.autoLeave;
    for (const [id, progress] of tracker.byId) this.#byId.set(id, progress.copy());
    this.#tracker = tracker;
    this.#lastIndex = lastIndex;
  }

  /** Applies the changes in order. They affect only the incoming voters and the learners. */
  apply(changes: readonly ConfChangeSingle[]): void {
    for (const { type, nodeId } of changes) {
      // An application rejects a change by setting its node id to 0.
      if (nodeId === none) continue;
      if (type === ConfChangeType.ConfChangeAddNode) this.makeVoter(nodeId);
      else if (type === ConfChangeType.ConfChangeAddLearnerNode) this.makeLearner(nodeId);
      else if (type === ConfChangeType.ConfChangeRemoveNode) this.remove(nodeId);
      else if (type !== ConfChangeType.ConfChangeUpdateNode) throw unfit(`unexpected conf type ${type}`);
    }
    if (this.voters.size === 0) throw unfit('removed all voters');
  }

  makeVoter(id: bigint): void {
    this.#progressOf(id, false).isLearner = false;
    this.learners.delete(id);
    this.learnersNext.delete(id);
    this.voters.add(id);
  }

  makeLearner(id: bigint): void {
    const progress = this.#progressOf(id, true);
    this.voters.delete(id);
    this.learnersNext.delete(id);
    // Learners have no vote, but an outgoing voter keeps its vote until the joint configuration ends.
    if (this.votersOutgoing.has(id)) {
      this.learnersNext.add(id);
    } else {
      progress.isLearner = true;
      this.learners.add(id);
    }
  }

  remove(id: bigint): void {
    this.voters.delete(id);
    this.learners.delete(id);
    this.learnersNext.delete(id);
    if (!this.votersOutgoing.has(id)) this.#byId.delete(id);
  }

  /** Copies the current voters to the outgoing half. */
  enterJoint(): void {
    for (const id of this.voters) this.votersOutgoing.add(id);
  }

  /** Drops the outgoing half. */
  leaveJoint(): void {
    for (const id of this.learnersNext) {
      this.learners.add(id);
      this.#progressOf(id, true).isLearner = true;
    }
    this.learnersNext.clear();
    for (const id of this.votersOutgoing) {
      if (!this.voters.has(id) && !this.learners.has(id)) this.#byId.delete(id);
    }
    this.votersOutgoing.clear();
    this.autoLeave = false;
  }

  finish(): TrackedConfiguration {
    const { voters, votersOutgoing, learners, learnersNext, autoLeave } = this;
    const finished = {
      configuration: { voters, votersOutgoing, learners, learnersNext, autoLeave },
      byId: this.#byId,
    };
    check(finished);
    return finished;
  }

  #progressOf(id: bigint, isLearner: boolean): Progress {
    let progress = this.#byId.get(id);
    if (progress === undefined) {
      progress = this.#tracker.newProgress(id, Math.max(this.#lastIndex, 1), isLearner);
      // Otherwise a quorum check could make the leader step down before the new node has had a chance to respond.
      progress.isRecentlyActive = true;
      this.#byId.set(id, progress);
    }
    return progress;
  }
}

/** Asserts the invariants of every configuration. */
function check({ configuration, byId }: TrackedConfiguration): void {
  const { voters, votersOutgoing, learners, learnersNext, autoLeave } = configuration;
  for (const ids of [voters, votersOutgoing, learners, learnersNext]) {
    for (const id of ids) assert(byId.has(id), 'every node of a configuration has a progress');
  }
  for (const id of learnersNext) {
    assert(votersOutgoing.has(id), 'a node waits to become a learner only while it is an outgoing voter');
    assert(byId.get(id)?.isLearner === false, 'a node that waits to become a learner is not one yet');
  }
  for (const id of learners) {
    assert(!votersOutgoing.has(id) && !voters.has(id), 'a learner is not a voter');
    assert(byId.get(id)?.isLearner === true, 'the progress of a learner says so');
  }
  if (!isJoint(configuration)) {
    assert(learnersNext.size === 0, 'only outgoing voters wait to become learners');
    assert(!autoLeave, 'only a joint configuration can be left');
  }
  for (const id of byId.keys()) {
    assert(voters.has(id) || votersOutgoing.has(id) || learners.has(id), 'only members have a progress');
  }
}

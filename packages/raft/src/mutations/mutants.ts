/** A deliberate bug: a piece of source text, which must occur exactly once in its file, and its replacement. */
export interface Mutant {
  /** A short description of the bug. */
  readonly bug: string;
  /** Path relative to `src`. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** Bugs that an implementation of Raft could have, and that our tests must detect. */
export const mutants: readonly Mutant[] = [
  {
    bug: 'votes before the vote is on disk',
    file: 'core/outbox.ts',
    find: 'if (isPromise(type)) {',
    replace: 'if (isPromise(type) && !(type === MessageType.MsgVoteResp && message.to !== this.#id)) {',
  },
  {
    bug: 'does not persist a vote if nothing else changed',
    file: 'core/ready-maker.ts',
    find: 'return this.#hardState.term !== ballot.term || this.#hardState.vote !== ballot.vote;',
    replace: 'return this.#hardState.term !== ballot.term;',
  },
  {
    bug: 'forgets its vote when it restarts',
    file: 'core/raft.ts',
    find: 'this.ballot.restore(term, vote);',
    replace: 'this.ballot.restore(term, none);',
  },
  {
    bug: 'votes twice in a term',
    file: 'core/raft.ts',
    find: '(vote === none && this.leaderId === none)',
    replace: 'this.leaderId === none',
  },
  {
    bug: 'votes for a candidate whose log is behind',
    file: 'core/raft.ts',
    find: 'if (isFree && this.log.isUpToDate(request.index, request.logTerm)) {',
    replace: 'if (isFree) {',
  },
  {
    bug: 'compares logs by length only',
    file: 'log/raft-log.ts',
    find: 'return lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= this.lastIndex());',
    replace: 'return lastIndex >= this.lastIndex();',
  },
  {
    bug: 'counts half as a majority',
    file: 'quorum/quorum.ts',
    find: 'return Math.floor(count / 2) + 1;',
    replace: 'return Math.max(1, Math.ceil(count / 2));',
  },
  {
    bug: 'becomes leader before its own vote is on disk',
    file: 'core/candidate.ts',
    find: '      if (!this.#votes.has(id)) return;\n',
    replace: '',
  },
  {
    bug: 'counts a second vote from the same node',
    file: 'core/candidate.ts',
    find: 'if (!this.#votes.has(response.from)) this.#votes.set(response.from, !response.reject);',
    replace: 'this.#votes.set(response.from, !response.reject);',
  },
  {
    bug: 'counts pre-vote responses as votes',
    file: 'core/candidate.ts',
    find: "this.name === 'pre-candidate' && (message.reject || message.term > this.#host.ballot.term)",
    replace: 'true',
  },
  {
    bug: 'campaigns before it has applied a committed membership change',
    file: 'core/raft.ts',
    find: '    if (this.#hasUnappliedConfChange()) return;\n',
    replace: '',
  },
  {
    bug: 'commits an entry of an earlier term by counting replicas',
    file: 'log/raft-log.ts',
    find: 'if (index <= this.committed || this.term(index) !== term) return false;',
    replace: 'if (index <= this.committed) return false;',
  },
  {
    bug: 'counts itself before its entry is on disk',
    file: 'core/leader.ts',
    find: '    stored.index = index;\n',
    replace: '    stored.index = index;\n    this.#tracker.get(this.#id)?.matched(index);\n',
  },
  {
    bug: 'accepts messages from an earlier term',
    file: 'core/raft.ts',
    find: '} else if (message.term !== 0 && message.term < term) {',
    replace: '} else if (message.term < 0) {',
  },
  {
    bug: 'does not check whether an append matches its log',
    file: 'log/raft-log.ts',
    find: '    if (!this.matches(prevIndex, prevTerm)) return undefined;\n',
    replace: '    if (prevIndex > this.lastIndex()) return undefined;\n',
  },
  {
    bug: 'truncates newer entries because of a late append',
    file: 'log/raft-log.ts',
    find: 'if (known < entries.length) this.append(known === 0 ? entries : entries.slice(known));',
    replace: 'this.append(entries);',
  },
  {
    bug: 'keeps its own entries where they conflict with the leader’s',
    file: 'log/raft-log.ts',
    find: 'if (!this.matches(entry.index, entry.term)) break;',
    replace: 'if (this.term(entry.index) === undefined) break;',
  },
  {
    bug: 'adopts the leader’s commit index even where the logs may differ',
    file: 'log/raft-log.ts',
    find: 'this.commitTo(Math.min(leaderCommit, last));',
    replace: 'this.commitTo(Math.min(leaderCommit, this.lastIndex()));',
  },
  {
    bug: 'sends followers a commit index in heartbeats that is beyond their log',
    file: 'core/replicator.ts',
    find: 'Math.min(progress.match, this.#log.committed)',
    replace: 'this.#log.committed',
  },
  {
    bug: 'lets a late response lower a follower’s match index',
    file: 'tracker/progress.ts',
    find: '    if (index <= this.match) return false;\n    this.match = index;',
    replace: '    if (index === this.match) return false;\n    this.match = index;',
  },
  {
    bug: 'keeps old match indexes when it becomes leader',
    file: 'tracker/progress.ts',
    find: 'this.match = isSelf ? lastIndex : 0;',
    replace: 'this.match = isSelf ? lastIndex : this.match;',
  },
  {
    bug: 'applies uncommitted entries',
    file: 'log/raft-log.ts',
    find: 'return allowUnstable ? this.committed :',
    replace: 'return allowUnstable ? this.lastIndex() :',
  },
  {
    bug: 'applies entries that are not stored yet, with asynchronous writes',
    file: 'log/raft-log.ts',
    find: 'return allowUnstable ? this.committed : Math.min(this.committed, this.unstable.offset - 1);',
    replace: 'return this.committed;',
  },
  {
    bug: 'treats an overwritten entry as stored',
    file: 'log/unstable-log.ts',
    find: 'if (index < this.#offset || this.term(index) !== term) return;',
    replace: 'if (index < this.#offset || index > (this.lastIndex() ?? 0)) return;',
  },
  {
    bug: 'accepts the completion of a write from an earlier term',
    file: 'core/raft.ts',
    find: '        // The entries may have been overwritten since. A snapshot is committed whatever the term.\n',
    replace: '        this.log.unstable.stableTo(message.index, message.logTerm);\n',
  },
  {
    bug: 'ignores the configuration in a snapshot',
    file: 'core/follower.ts',
    find: '    tracker.use(restoreConfiguration(tracker, log.lastIndex(), confState));\n',
    replace: '',
  },
  {
    bug: 'installs a snapshot older than its commit index',
    file: 'core/follower.ts',
    find: '    if (index <= log.committed) return false;\n',
    replace: '',
  },
  {
    bug: 'installs a snapshot while earlier entries are being applied',
    file: 'core/follower.ts',
    find: '    if (log.applying.handedOut > log.applied) return false;\n',
    replace: '',
  },
  {
    bug: 'applies entries that follow a snapshot before the snapshot',
    file: 'log/raft-log.ts',
    find: 'if (this.applying.isPaused || this.unstable.snapshot) return false;',
    replace: 'if (this.applying.isPaused) return false;',
  },
  {
    bug: 'commits in a joint configuration with only the new voters',
    file: 'tracker/tracker.ts',
    find: 'return this.#outgoing.length === 0 ? incoming : Math.min(',
    replace: 'return this.#outgoing.length >= 0 ? incoming : Math.min(',
  },
  {
    bug: 'is elected in a joint configuration by only the new voters',
    file: 'quorum/quorum.ts',
    find: "  if (incoming === outgoing) return incoming;\n  return incoming === 'lost' || outgoing === 'lost' ? 'lost' : 'pending';",
    replace: "  return outgoing === 'lost' ? 'lost' : incoming;",
  },
  {
    bug: 'changes two voters in one step',
    file: 'confchange/changer.ts',
    find: 'if (differenceSize(configuration.voters, draft.voters) > 1) {',
    replace: 'if (differenceSize(configuration.voters, draft.voters) > 2) {',
  },
  {
    bug: 'starts a membership change while another one is pending',
    file: 'core/leader.ts',
    find: '    if (this.#pendingConfIndex > this.#log.applied) return false;\n',
    replace: '',
  },
  {
    bug: 'gives a learner in a joint configuration its new role at once',
    file: 'confchange/draft.ts',
    find: '    if (this.votersOutgoing.has(id)) {\n      this.learnersNext.add(id);\n    } else {',
    replace: '    {',
  },
  {
    bug: 'answers a read without a quorum',
    file: 'core/leader-reads.ts',
    find: "if (isAlone || config.readOnly === 'lease-based') {",
    replace: "if (isAlone || config.readOnly !== 'lease-based') {",
  },
  {
    bug: 'answers a read before it knows the commit index',
    file: 'core/leader-reads.ts',
    find: 'if (this.#hasCommittedInTerm()) this.#start(request);',
    replace: 'if (this.#host.ballot.term > 0) this.#start(request);',
  },
  {
    bug: 'lets the response to an earlier read confirm a later one',
    file: 'core/leader-reads.ts',
    find: 'const confirmed = this.#host.tracker.confirmedRead();',
    replace: 'const confirmed = this.#sequence;',
  },
  {
    bug: 'keeps its term when it hears of a higher one',
    file: 'core/raft.ts',
    find: '      default:\n        this.becomeFollower(message.term, none);',
    replace: '      default:',
  },
  {
    bug: 'stays leader without a quorum',
    file: 'core/leader.ts',
    find: '!(this.#checkQuorum() && this.#checkOwnDisk())',
    replace: '!this.#checkOwnDisk()',
  },
  {
    bug: 'votes although it hears from a leader',
    file: 'core/raft.ts',
    find: 'return this.config.checkQuorum && this.leaderId !== none && this.electionTimer.isRecent;',
    replace: 'return false;',
  },
  {
    bug: 'transfers leadership to a node that lacks entries',
    file: 'core/leader.ts',
    find: 'if (transferee.match === this.#log.lastIndex())',
    replace: 'if (transferee.match <= this.#log.lastIndex())',
  },
  {
    bug: 'appends entries from a message that may arrive twice',
    file: 'core/leader.ts',
    find: 'message.entries.map((entry) => ({ ...entry }))',
    replace: 'message.entries',
  },
  {
    bug: 'accepts any number of uncommitted proposals',
    file: 'core/leader.ts',
    find: 'if (this.#uncommittedBytes > 0 && bytes > 0 && total > this.#host.config.uncommittedBytesMax) return false;',
    replace: 'if (total < 0) return false;',
  },
];

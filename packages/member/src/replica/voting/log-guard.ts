import { mark, recoveryAdvice } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import { foundingTerm, hexId } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { BootedMember } from '../../boot/open-state.ts';
import { FatalMemberError, IncompleteLogError, MemberError } from '../../state/member-error.ts';
import { endOf, overrulingTerms } from './voting-rule.ts';

/** Moves the log's status on while the member runs, and ends the member if its log turns out to be outdated. */
export class LogGuard {
  readonly #booted: BootedMember;
  readonly #node: RawNode;
  readonly #onFailure: (error: unknown) => void;
  #isNew: boolean;
  #hasEnded = false;

  constructor(booted: BootedMember, node: RawNode, onFailure: (error: unknown) => void) {
    this.#booted = booted;
    this.#node = node;
    this.#onFailure = onFailure;
    this.#isNew = booted.recovery.log.isNew === true;
  }

  /** Whether the files still say that the log is new. */
  get isNew(): boolean {
    return this.#isNew;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Whether raft may see a message: it agrees with the log, and so did all before it. */
  admits(message: RaftMessage): boolean {
    const node = this.#node;
    const { layout } = this.#booted;
    if (this.#hasEnded) return false;
    // Only a member on a fork of the log acknowledges more than its leader has.
    if (message.type === MessageType.MsgAppResp && !message.reject && message.index > node.committedIndex) {
      return message.term < overrulingTerms || message.index <= node.basicStatus().lastIndex;
    }
    const evidence = evidenceIn(message, node);
    if (evidence?.kind === 'lacks') {
      mark('a leader shows that the log is outdated');
      const files = `the files in ${layout.memberDirectory} may be an old copy, or the log lost its end`;
      const { index } = evidence;
      this.#endOutdated(
        `this member has acknowledged the leader's entry ${index}, but its log lacks it: ${files}`,
        index,
      );
    } else if (evidence?.kind === 'forked') {
      this.#endOutdated(
        `the cluster has continued without writes that this member has committed, at entry ${evidence.index} or ` +
          `before, as it does after --lost-members. They are only in ${layout.memberDirectory}: keep a copy if you need them`,
      );
    }
    return evidence === undefined;
  }

  /**
   * Call it before the member publishes itself. A new log first gets all that is committed. So if the others have seen
   * this member run while its log is new, it has lost an earlier one.
   */
  async fillNewLog(catchUp: () => Promise<void>, isStopped: () => boolean): Promise<void> {
    if (!this.#isNew) return;
    await catchUp();
    await this.#noteOnceLogged('filled', isStopped);
    this.#isNew = false;
  }

  /** Call it when the member has applied an entry that it proposed after its start, and so all earlier ones. */
  async caughtUp(isStopped: () => boolean): Promise<void> {
    if (this.#booted.recovery.log.doubt) await this.#noteOnceLogged('caught-up', isStopped);
  }

  /** Call it if a peer has seen the log further on than it is. */
  seenFurtherOn(): void {
    mark('a peer has seen the log further on');
    this.#booted.recovery.changeLog({ kind: 'doubted', doubt: 'copied' }).catch(this.#onFailure);
  }

  /** Call it if the others have seen this member run, although its log is new. */
  lostEarlierLog(): void {
    const { storage, recovery, layout } = this.#booted;
    if (recovery.log.doubt) return;
    // Entries of a leader may also mean that etcd has run on this log, and has published the member.
    if (endOf(storage).logTerm > foundingTerm) {
      recovery.changeLog({ kind: 'doubted', doubt: 'unchecked' }).catch(this.#onFailure);
    } else {
      const id = hexId(this.#node.id);
      this.#endOutdated(`member ${id} has already been bootstrapped, but there was no log in ${layout.walDirectory}`);
    }
  }

  async #noteOnceLogged(kind: 'filled' | 'caught-up', isStopped: () => boolean): Promise<void> {
    const { state, recovery } = this.#booted;
    // A follower applies entries before its log has them, but a commit waits for the log.
    await state.flush();
    if (isStopped() || this.#hasEnded) throw new MemberError('stopped');
    await recovery.changeLog({ kind });
  }

  #endOutdated(evidence: string, commit = 0): void {
    if (this.#hasEnded) return;
    const { recovery, log, refusal } = this.#booted;
    const [node, onFailure] = [this.#node, this.#onFailure];
    this.#hasEnded = true;
    const acknowledged = Math.max(commit, node.basicStatus().lastIndex + 1);
    const problem = `${evidence}${refusal ? `. This member cannot replace itself: ${refusal}` : ''}; ${recoveryAdvice}`;
    // A restore must not be undone because a member of the old cluster still runs.
    if (log.snapshot.term === foundingTerm && log.entries.length === 0) onFailure(new FatalMemberError(problem));
    else {
      recovery.changeLog({ kind: 'shown-outdated', acknowledged }).then(
        () => onFailure(new (refusal ? FatalMemberError : IncompleteLogError)(problem)),
        (cause) => onFailure(new FatalMemberError(problem, { cause })),
      );
    }
  }
}

/** What a message of a leader shows about the log of its receiver. */
type LogEvidence =
  /** it lacks an entry that it has acknowledged */
  | { readonly kind: 'lacks'; readonly index: number }
  /** the cluster has committed another entry in the place of one that is committed here */
  | { readonly kind: 'forked'; readonly index: number }
  /** the same, but the leader's entry is not committed, so that leader may have been deposed */
  | { readonly kind: 'conflicts' };

/** Undefined if the message agrees with the log. Raft must not see any other: it trusts what is committed. */
function evidenceIn(message: RaftMessage, node: RawNode): LogEvidence | undefined {
  const { type, term, commit } = message;
  const committed = node.committedIndex;
  if (term < node.term) return undefined;
  if (type === MessageType.MsgHeartbeat) {
    // A heartbeat commits only what its receiver has acknowledged, in the same term.
    const lacks = commit > committed && (term > node.term || commit > node.basicStatus().lastIndex);
    return lacks ? { kind: 'lacks', index: commit } : undefined;
  }
  const told = lastToldUpTo(committed, message);
  if (!told) return undefined;
  const own = node.termAt(told.index);
  // Terms never fall along a log, which is all that is known of compacted entries.
  if (own === undefined ? told.term <= (node.termAt(committed) ?? told.term) : told.term === own) return undefined;
  return type === MessageType.MsgSnap || told.index <= commit
    ? { kind: 'forked', index: told.index }
    : { kind: 'conflicts' };
}

/** The last of the leader's entries up to `indexMax` whose term the message tells. */
function lastToldUpTo(indexMax: number, { type, index, logTerm, entries, snapshot }: RaftMessage) {
  // Every append passes here, and V8 looks up a negative index slowly, as a name.
  const count = Math.min(entries.length, indexMax - index);
  const appended = count > 0 ? entries[count - 1] : { index, term: logTerm };
  const told = type === MessageType.MsgApp ? appended : type === MessageType.MsgSnap ? snapshot?.metadata : undefined;
  return told && told.index > 0 && told.index <= indexMax ? told : undefined;
}

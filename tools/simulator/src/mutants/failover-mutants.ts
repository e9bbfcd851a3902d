import { fewClients, type Mutant, type Scenario } from './mutant.ts';

const fence = 'packages/member/src/replica/write-path/proposal-fence.ts';
const forwarded = 'packages/member/src/replica/write-path/forwarded-proposals.ts';
const succession = 'packages/member/src/replica/leadership/succession.ts';
const known = 'our own review';

const busy = { ...fewClients, keyClients: 4, thinkMsMax: 50 };
const lateProposals: Scenario = { kinds: ['late-proposals'], settings: busy, promises: ['at most once'] };

function drills(promise: string, more: Scenario['settings'] = {}): Scenario {
  const shortLog = { snapshotEntries: 50, catchUpEntries: 5, walSegmentBytes: 8192 };
  const settings = {
    ...fewClients,
    ...shortLog,
    electionMs: 500,
    thinkMsMax: 500,
    priorities: 1,
    drills: 1,
    faultsMs: 0,
    ...more,
  };
  return { settings, promises: [promise] };
}

/** Bugs in proposing writes again, and in handing over leadership. */
export const failoverMutants: readonly Mutant[] = [
  {
    name: 'proposal-without-term',
    bug: 'a late proposal reaches the next leader, after its write was proposed again',
    known,
    edits: [{ file: fence, find: 'from: node.id, term, entries', replace: 'from: node.id, entries' }],
    scenario: lateProposals,
  },
  {
    name: 'proposal-arrives-twice',
    bug: 'a forwarded write is sent again and takes effect twice',
    known: 'Jepsen, jetcd 0.8.2 (retries)',
    edits: [{ file: forwarded, find: '!id || !this.#isDuplicate(id, arrivedMs)', replace: 'true' }],
    scenario: lateProposals,
  },
  {
    name: 'proposes-again-too-early',
    bug: 'a write is proposed again as soon as there is a new term, although the next leader has it',
    known,
    edits: [
      { file: fence, find: 'applied().term <= this.#openTerm &&', replace: 'false &&' },
      { file: fence, find: 'return proposedTerm < term &&', replace: 'return proposedTerm <= term &&' },
    ],
    scenario: drills('at most once'),
  },
  {
    name: 'proposes-again-after-snapshot',
    bug: 'a write is proposed again although a snapshot included it',
    known,
    edits: [{ file: fence, find: ' && skippedIndex <= proposedAfterIndex', replace: '' }],
    scenario: drills('at most once'),
  },
  {
    name: 'never-proposes-again',
    bug: 'writes that were forwarded to a leader that stopped fail',
    known: 'etcd',
    edits: [{ file: fence, find: "kind === 'confChange' || proposedTerm === 0", replace: 'true' }],
    scenario: drills('a failover fails no request'),
  },
  {
    name: 'slow-leader-stays',
    bug: 'a leader with a slow disk does not hand over',
    known: 'etcd',
    edits: [{ file: succession, find: 'this.#disk.isSlow || ', replace: '' }],
    scenario: drills('a slow leader gives way'),
  },
  {
    name: 'slow-leader-returns',
    bug: 'a member with a slow disk takes leadership back because of its priority',
    known: 'TiKV PD #942',
    edits: [{ file: succession, find: 'this.#slow.begin(nowMs);', replace: '' }],
    scenario: drills('leadership does not flap'),
  },
  {
    name: 'batches-wait-alone',
    bug: 'each batch of entries waits for its own read from a slow disk, so the member falls further and further behind',
    known,
    edits: [
      { file: 'packages/member/src/replica/loop/apply-queue.ts', find: 'mayShare && this.#gathered', replace: 'false' },
    ],
    scenario: drills('applying keeps up with slow reads', { databaseCacheBytes: 65_536 }),
  },
];

import { fewClients, lostCommit, type Mutant, recoveryDrill, type Scenario } from './mutant.ts';

const folder = 'packages/member/src';
const earlier = 'earlier releases of Quorate';

function losses(promises: readonly string[], kinds: Scenario['kinds'] = ['compact']): Scenario {
  return { kinds, settings: { ...fewClients, thinkMsMax: 500, diskLosses: 3 }, promises };
}

/** Bugs of members that replace themselves. */
export const replacementMutants: readonly Mutant[] = [
  {
    name: 'empty-member-founds-again',
    bug: 'a member that lost its disk starts under its old id if it cannot reach the others',
    known: 'tigerbeetle#2767',
    edits: [
      {
        file: `${folder}/boot/join/report-on.ts`,
        find: '!silent && ',
        replace: '',
      },
    ],
    scenario: { ...losses(['one log per id'], ['isolate']), seed: 2 },
  },
  {
    name: 'wiped-founder-votes',
    bug: 'a founder that lost its disk while the others were down votes without asking whether it has run before',
    known: earlier,
    edits: [
      {
        file: `${folder}/replica/voting/abstention.ts`,
        find: 'logTerm <= foundingTerm',
        replace: 'true',
      },
    ],
    scenario: recoveryDrill('lost disk in a bare quorum', lostCommit),
  },
  {
    name: 'second-cluster-serves',
    bug: "kubeadm's first member founds a second cluster on an empty disk, and goes on when its former peers call",
    known: earlier,
    edits: [{ file: `${folder}/tasks/before-serving/origin-check.ts`, find: '...callers.list()', replace: '...[]' }],
    scenario: { settings: { ...fewClients, faultsMs: 0 }, promises: ['one cluster per id'] },
  },
  {
    name: 'old-copy-serves-alone',
    bug: 'a copy from when a member was alone acknowledges writes that its cluster never gets',
    known: earlier,
    edits: [
      {
        file: 'packages/member/src/tasks/before-serving/origin-rule.ts',
        find: "if (rival.hasSameOrigin) return 'old-copy';",
        replace: 'if (rival.hasSameOrigin) return undefined;',
      },
    ],
    scenario: { settings: { ...fewClients, faultsMs: 0 }, promises: ['one cluster per id'] },
  },
  {
    name: 'older-directory-stops',
    bug: 'a member with an older copy of its directory exits at every start, even with `--auto-replace`',
    known: earlier,
    edits: [{ file: `${folder}/boot/findings.ts`, find: "acknowledged > lastIndex ? 'outdated' : ", replace: '' }],
    scenario: recoveryDrill('older directory', ['whole again'], { autoReplace: 1 }),
  },
  {
    name: 'unmounted-disk-counts-as-empty',
    bug: 'a member whose disk is not mounted has itself replaced',
    known: "a check of Gardener's",
    edits: [
      {
        file: `${folder}/boot/join/rejoin.ts`,
        find: "this.#unmounted ? 'unproven' : 'present'",
        replace: "'present'",
      },
    ],
    scenario: { ...losses(['only a member that lost its log is replaced']), seed: 6 },
  },
  {
    name: 'replacement-ends-at-removal',
    bug: 'a replacement cannot be continued after a crash between the removal and the addition',
    known: 'our own review',
    edits: [
      {
        file: `${folder}/tasks/replacement/replacements.ts`,
        find: ' || membership.isRemoved(lost.id);',
        replace: ';',
      },
    ],
    scenario: losses(['a member starts again']),
  },
  {
    name: 'replacement-forgets-its-note',
    bug: 'a member that crashes after its removal no longer knows that it asked for it',
    known: 'our own review',
    edits: [
      {
        file: `${folder}/boot/boot-member.ts`,
        find: 'if (!this.#files) await this.#directory.recovery.load();',
        replace: '',
      },
    ],
    scenario: { ...losses(['a member starts again', 'only a member that lost its log is replaced']), seed: 2 },
  },
  {
    name: 'interrupted-replacement-counts-as-refused',
    bug: 'a member gives up its replacement if the one that has removed it fails before it responds',
    known: 'our own review',
    edits: [{ file: `${folder}/boot/join/rejoin.ts`, find: '          mayBeUnderWay = true;\n', replace: '' }],
    scenario: losses(['a member starts again', 'only a member that lost its log is replaced']),
  },
  {
    name: 'learner-votes-at-once',
    bug: 'a learner promotes itself as soon as it has reached the leader once',
    known: "a rule of Consul's",
    edits: [
      {
        file: `${folder}/tasks/replacement/self-promotion.ts`,
        find: 'nowMs - sinceMs < steadyMs || ',
        replace: '',
      },
    ],
    scenario: losses(['a learner keeps up before it votes']),
  },
  {
    name: 'successor-stays-a-learner',
    bug: 'the successor of a successor that lost its disk as a learner never gets a vote',
    known: 'our own review',
    edits: [
      {
        file: `${folder}/state/cluster/successor.ts`,
        find: '!isLearner || isMarkedForPromotion(lostId)',
        replace: '!isLearner',
      },
    ],
    scenario: losses(['whole again without an operator']),
  },
];

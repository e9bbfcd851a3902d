import type { Edit, Mutant } from './mutant.ts';

/** No kinds and no settings: the first 25 seeds of the default search have to find these. */
function mutant(name: string, bug: string, promises: readonly string[], edit: Edit): Mutant {
  return { name, bug, known: 'our own review', edits: [edit], scenario: { promises } };
}

/** Bugs that show only if one rare event meets another, as `Steering` arranges. */
export const steeringMutants: readonly Mutant[] = [
  mutant(
    'forced-commit-splits-a-deletion',
    'a forced commit that has waited for the disk stores half of a deletion that began meanwhile',
    ['a commit holds whole entries', 'a member has the state of the model'],
    {
      file: 'packages/mvcc-store/src/backend/backend.ts',
      find: '    for (let wait = current().readyToCommit();',
      replace: `if (!current().database.canCommit && !current().unfinishedChange) {
          while (!current().database.canCommit) await current().database.commitCapacity();
        } else for (let wait = current().readyToCommit();`,
    },
  ),
  mutant(
    'writes-wait-with-a-change',
    'forwarded writes that have passed a waiting change of members stay in the queue, and are proposed again',
    ['at most once'],
    {
      file: 'packages/member/src/replica/write-path/forwarded-proposals.ts',
      find: '[...early, ...waiting.slice(done)]',
      replace: 'waiting.slice(early[0] ? waiting.findIndex(({ message }) => message === early[0].message) : done)',
    },
  ),
  mutant(
    'full-member-skips-a-write',
    'a member whose database has reached the quota skips a write that the others apply',
    ['a member has the state of the model', 'a request is refused exactly if it must be'],
    {
      file: 'packages/member/src/state/apply/applier.ts',
      find: '    return this.#dispatch(logged, index, isAwaited);',
      replace: `if (!this.#hadRoom) throw new MemberError('no-space');
        return this.#dispatch(logged, index, isAwaited);`,
    },
  ),
  mutant(
    'new-term-forgets-a-snapshot',
    'raft never learns that a snapshot is installed if the term has changed meanwhile, and stays behind or fails',
    ['a member goes on', 'every member serves again', 'a majority commits without the others'],
    {
      file: 'packages/raft/src/core/raft.ts',
      find: 'whatever the term.\n        if (message.snapshot) this.#snapshotApplied(message.snapshot);',
      replace: '',
    },
  ),
  mutant(
    'log-trusts-a-failed-sync',
    'a start takes the readable pages of a failed sync for stored, and a power cut takes acknowledged entries',
    ['what a start has read is durable', 'a member starts again', 'a disk keeps what was acknowledged'],
    { file: 'packages/wal/src/open-log.ts', find: 'let at = syncedBytes;', replace: 'let at = endBytes;' },
  ),
  mutant(
    'renewal-overlooks-a-revocation',
    'a lease is renewed while its revocation is in the log, and its keys are deleted all the same',
    ['no lease expires early'],
    {
      file: 'packages/member/src/state/lease/lessor/lessor.ts',
      find: '    if (this.#isExpired(lease)) {\n',
      replace: '    if (false) {\n',
    },
  ),
  mutant(
    'repair-gives-up',
    'a running member whose first fetch of a database has failed never tries again',
    ['whole again without an operator'],
    {
      file: 'packages/member/src/tasks/repair/damage-response.ts',
      find: '        this.#fetching = undefined;\n',
      replace: '',
    },
  ),
];

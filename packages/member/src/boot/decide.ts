/**
 * All that a start can find. `findings.ts` looks at the files, the first matching rule below decides, and
 * `boot-member.ts` acts. Each action changes the findings, until one starts or stops the member.
 *
 * - log: `unchecked` if it was copied, or the database was lost, and the member has not caught up since. `outdated` if
 *   a leader has shown that it lacks acknowledged entries. `short` if it ends before the database.
 * - database: `unreadable` if it is damaged so that its position is unknown. `old` or `missing` if the log does not
 *   reach back to it. `behind` or `ahead` if the files are copies, and it stands before the log's snapshot or after its
 *   end. `none` if it is missing, but no log needs it. `foreign` if it was restored, or belongs to another log.
 *   `unread` if it may hold data, but there is no log to compare it with.
 * - past: `fetched` if `db.fetched` exists. `fetch-tried` if this start has asked for one. `founded` if the log has
 *   only what a founder writes by itself. `removed` if its cluster has just turned it away. `replacing` if it has asked
 *   to be replaced. `has-run` if the marker file beside its directory exists, and may be about the id that others list.
 * - mount: `unproven` if nothing shows that its disk is mounted.
 * - repair, replace: `--auto-repair` and `--auto-replace`. `--force-new-cluster` turns both off.
 * - peers: `unknown` if it knows none. `founding` if all respond, and none has seen it run. A quorum, or all others,
 *   list it as `used`, as `unused`, as its unused `successor`, or not at all (`unlisted`). `added` if only a minority
 *   responds, and has not seen it run since `member add`. `refused` if none replaces it, and `deferred` if they
 *   have put that off for a while.
 */
export const findings = {
  log: ['intact', 'unchecked', 'outdated', 'short', 'damaged', 'none'],
  database: ['intact', 'damaged', 'unreadable', 'old', 'behind', 'ahead', 'missing', 'foreign', 'unread', 'none'],
  past: ['none', 'fetched', 'fetch-tried', 'founded', 'removed', 'replacing', 'has-run'],
  mount: ['present', 'unproven'],
  repair: ['on', 'off'],
  replace: ['on', 'off'],
  peers: [
    ...(['unasked', 'unknown', 'founding', 'added', 'no-quorum'] as const),
    ...(['unused', 'successor', 'used', 'unlisted', 'refused', 'deferred'] as const),
  ],
} as const;

export type Findings = { readonly [Name in keyof typeof findings]: (typeof findings)[Name][number] };

/** What was found, and one line for the operator about what is wrong. */
export type Found = Findings & { readonly problem?: string; readonly cause?: unknown };

/**
 * After an action `with-doubt`, the member waits before it votes. `bootstrap` finds its identity as etcd does, and
 * fails if a member that responds has seen it run. The peers are then `founding` or `unused`. `fall-back` goes on as
 * without `--auto-replace`. `ask` and `wait` end with a fresh look at the files.
 */
export type Action =
  | ('start' | 'start-with-doubt' | 'stop')
  | ('replay' | 'adopt')
  | ('fetch' | 'install' | 'install-with-doubt')
  | ('bootstrap' | 'find-successor' | 'ask' | 'wait' | 'fall-back' | 'replace' | 'set-aside' | 'join');

export interface Decision {
  /** What is not named here does not matter. */
  readonly when: { readonly [Name in keyof Findings]?: readonly Findings[Name][] };
  readonly action: Action;
  readonly reason: string;
}

const rule = (when: Decision['when'], action: Action, reason: string): Decision => ({ when, action, reason });

/** The member has forgotten votes and entries, and may come back only under a new id. */
const lost = { log: ['outdated', 'short', 'damaged', 'none'], replace: ['on'] } as const;
/** It can also catch up under its id, once the leader that remembers its longer log is gone. */
const outdated = { log: ['outdated'], replace: ['on'] } as const;
const founded = { log: ['intact', 'unchecked', 'outdated'], past: ['founded'] } as const;
const removed = { log: ['intact', 'unchecked'], past: ['removed'], replace: ['on'] } as const;
const notReplacing = ['none', 'fetched', 'fetch-tried', 'founded', 'removed', 'has-run'] as const;
const empty = { log: ['none'], database: ['none'] } as const;
const unusable = { database: ['damaged', 'unreadable', 'old', 'missing'] } as const;

/** The first that applies decides. The headings are invariants of `docs/recovery.md`. */
export const rules: readonly Decision[] = [
  // One log per id.
  rule({ ...lost, peers: ['unasked'] }, 'ask', 'only the others know whether it has run before'),
  rule({ log: ['none'], peers: ['unasked'] }, 'bootstrap', 'its flags say whether it founds a cluster or joins one'),
  rule({ ...founded, peers: ['unasked'] }, 'find-successor', 'the others may have been too slow to name one'),
  rule({ ...removed, peers: ['unasked'] }, 'find-successor', 'a new member may have been given its volume'),
  rule({ ...empty, peers: ['unused', 'successor'] }, 'join', 'its id has never been used'),
  rule({ ...empty, past: ['none'], peers: ['founding', 'added'] }, 'join', 'nothing says that it has run before'),
  rule({ peers: ['successor'] }, 'set-aside', 'a new member has its peer URLs'),
  rule({ ...outdated, peers: ['unknown', 'refused', 'deferred'] }, 'fall-back', 'nobody replaces it'),
  rule({ ...outdated, past: notReplacing, peers: ['no-quorum', 'unlisted'] }, 'fall-back', 'no quorum lists it'),
  rule({ ...lost, peers: ['unknown'] }, 'stop', '--initial-cluster names no other member'),
  rule({ ...lost, peers: ['founding', 'added', 'no-quorum'] }, 'wait', 'the other members are not a quorum'),
  rule({ ...lost, past: notReplacing, peers: ['unlisted'] }, 'stop', 'it is not a member'),
  rule({ ...lost, mount: ['unproven'] }, 'stop', 'its files may be on a disk that is not mounted'),
  rule({ ...lost, peers: ['refused'] }, 'stop', 'the others refuse'),
  rule({ ...lost, peers: ['deferred'] }, 'wait', 'the others cannot replace it yet'),
  rule(lost, 'replace', 'a quorum of the others has all acknowledged writes'),
  rule({ log: ['short', 'damaged', 'none'] }, 'stop', 'it must not vote with what is left of its log'),
  // Repair keeps promises.
  rule({ database: ['foreign', 'unread'] }, 'stop', 'only an operator knows whether the log or the database is right'),
  rule({ past: ['fetched'], database: ['intact', 'damaged'] }, 'install', 'its log has all that it acknowledged'),
  rule({ past: ['fetched'] }, 'install-with-doubt', 'its database cannot show that the log has its end'),
  rule({ database: ['behind'] }, 'replay', 'its log has the entries that were written while the files were copied'),
  rule({ database: ['ahead'] }, 'adopt', 'its database has the entries that were written while the files were copied'),
  rule({ database: ['missing'], mount: ['unproven'] }, 'stop', 'its database may be on a disk that is not mounted'),
  rule({ ...unusable, repair: ['off'] }, 'stop', 'it fetches a database only with --auto-repair'),
  rule({ ...unusable, past: ['fetch-tried'] }, 'stop', 'it tries to repair its database at each start'),
  rule(unusable, 'fetch', "another member's database and its own log have everything"),
  // No blind vote.
  rule({ log: ['intact'], database: ['intact'] }, 'start', 'its files are intact and belong together'),
  rule({}, 'start-with-doubt', 'its log may lack its end'),
];

/** What a starting member does next, and why. After each action it looks again, until it runs or stops. */
export function decide(found: Findings): Decision {
  const applies = ({ when }: Decision) =>
    Object.entries(when).every(([name, values]) => values.some((value) => value === found[name as keyof Findings]));
  return rules.find(applies) as Decision;
}

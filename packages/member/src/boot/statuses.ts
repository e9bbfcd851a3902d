import { assert } from '@quorate/ports';

/** Why a log may lack entries that its member has acknowledged. Only earlier releases note `torn`. */
export type Doubt = 'torn' | 'copied' | 'unchecked';

/** What is stored of the log's status. */
export interface LogNotes {
  /** It has never caught up with a leader. */
  readonly isNew?: true | undefined;
  readonly doubt?: Doubt | undefined;
  /** It lacks acknowledged entries, at least until it reaches this index. */
  readonly acknowledged?: number | undefined;
}

/**
 *     new          The member has not published itself with this log. If the others have seen it run, it has lost one.
 *     normal       The log has every entry that the member has acknowledged.
 *     recovering   It may lack some, so the member votes only as `verdictOn` allows. It may be new as well.
 *     outdated     The same, and a leader has shown that it does.
 */
export interface LogStatus extends LogNotes {
  readonly name: 'new' | 'normal' | 'recovering' | 'outdated';
}

/** For each event, the statuses in which it can happen, and where it leads. Only catching up ends a doubt. */
const logTransitions = {
  'found-unused': { new: 'new', normal: 'new', recovering: 'recovering', outdated: 'outdated' },
  doubted: { new: 'recovering', normal: 'recovering', recovering: 'recovering', outdated: 'outdated' },
  'shown-outdated': { new: 'outdated', normal: 'outdated', recovering: 'outdated', outdated: 'outdated' },
  filled: { new: 'normal', normal: 'normal', recovering: 'recovering', outdated: 'outdated' },
  'caught-up': { recovering: 'normal', outdated: 'normal' },
} satisfies Transitions<LogStatus>;

export type LogEvent =
  | { readonly kind: 'found-unused' | 'filled' | 'caught-up' }
  | { readonly kind: 'doubted'; readonly doubt: Doubt }
  | { readonly kind: 'shown-outdated'; readonly acknowledged: number };

export function logStatusOf({ isNew, doubt, acknowledged }: LogNotes): LogStatus {
  const name = doubt ? (acknowledged === undefined ? 'recovering' : 'outdated') : isNew ? 'new' : 'normal';
  return { name, isNew, doubt, acknowledged };
}

export function logAfter(before: LogStatus, event: LogEvent): LogStatus {
  const changes = (): LogNotes => {
    if (event.kind === 'doubted') return { doubt: event.doubt };
    if (event.kind === 'shown-outdated') return { doubt: 'unchecked', acknowledged: event.acknowledged };
    if (event.kind === 'caught-up') return { doubt: undefined, acknowledged: undefined };
    return { isNew: event.kind === 'filled' ? undefined : true };
  };
  return checked(logTransitions, event.kind, before, logStatusOf({ ...before, ...changes() }));
}

/** A database that came from another member, and has not been confirmed by a comparison since. */
export interface DatabaseCopyNote {
  /** Its revision when it was first opened. Undefined until then, so while its installation may be incomplete. */
  readonly revision?: number | undefined;
}

/** What is stored of the database's status. */
export interface DatabaseNotes {
  readonly copy?: DatabaseCopyNote | undefined;
  /** Its pages are intact, but its keys are wrong. `trusted` has the majority that says so, if there is one. */
  readonly wrong?: { readonly problem: string; readonly trusted: readonly string[] } | undefined;
}

/**
 *     own        Its hash is an opinion of its own in a comparison.
 *     copy       It came from another member, so its hash counts only where others confirm it.
 *     wrong      It contradicts itself, and is given to no other member. It may be a copy as well.
 *     outvoted   The same, because a majority has other keys. No client sees it, and only that majority replaces it.
 */
export interface DatabaseStatus extends DatabaseNotes {
  readonly name: 'own' | 'copy' | 'wrong' | 'outvoted';
}

/** A copy is noted before it is put in place, so wrong keys are cleared only afterwards. */
const databaseTransitions = {
  copied: { own: 'copy', copy: 'copy', wrong: 'wrong', outvoted: 'outvoted' },
  confirmed: { copy: 'own', wrong: 'wrong', outvoted: 'outvoted' },
  'found-wrong': { own: 'wrong', copy: 'wrong', wrong: 'wrong', outvoted: 'wrong' },
  outvoted: { own: 'outvoted', copy: 'outvoted', wrong: 'outvoted', outvoted: 'outvoted' },
  cleared: { wrong: ['own', 'copy'], outvoted: ['own', 'copy'] },
} satisfies Transitions<DatabaseStatus>;

export type DatabaseEvent =
  | { readonly kind: 'confirmed' | 'cleared' }
  | { readonly kind: 'copied'; readonly copy: DatabaseCopyNote }
  | { readonly kind: 'found-wrong' | 'outvoted'; readonly wrong: NonNullable<DatabaseNotes['wrong']> };

export function databaseStatusOf({ copy, wrong }: DatabaseNotes): DatabaseStatus {
  return { name: wrong ? (wrong.trusted.length > 0 ? 'outvoted' : 'wrong') : copy ? 'copy' : 'own', copy, wrong };
}

export function databaseAfter(before: DatabaseStatus, event: DatabaseEvent): DatabaseStatus {
  const ended = event.kind === 'confirmed' ? { copy: undefined } : event.kind === 'cleared' && { wrong: undefined };
  return checked(databaseTransitions, event.kind, before, databaseStatusOf({ ...before, ...event, ...ended }));
}

type Transitions<Status extends { name: string }> = Record<
  string,
  Partial<Record<string, Status['name'] | readonly Status['name'][]>>
>;

function checked<Status extends { name: string }>(
  transitions: Transitions<Status>,
  event: string,
  before: Status,
  after: Status,
): Status {
  const allowed: unknown[] = [transitions[event]?.[before.name]].flat();
  assert(allowed.includes(after.name), `the event ${event} does not lead from ${before.name} to ${after.name}`);
  return after;
}

/** What a server can do with a query. The slow ones respond after our resolver has asked the next server. */
export const behaviours = [
  'knows',
  'knows slowly',
  'knows by an alias',
  'knows over TCP',
  'knows after noise',
  'knows the second time',
  'has no such name',
  'has no such record',
  'fails',
  'fails slowly',
  'refuses',
  'is lame',
  'sends half a record',
  'truncates and hangs up',
  'is silent',
] as const;

export type Behaviour = (typeof behaviours)[number];

/** One lookup, and what each server does when it is asked for the name as it is, and with the search domain. */
export interface Case {
  readonly type: 'A' | 'AAAA' | 'SRV' | 'PTR';
  readonly plain: readonly Behaviour[];
  readonly completed: readonly Behaviour[];
}

import { SeededRandom } from '@quorate/ports/simulated';
import { Chooser } from '../requests/chooser.ts';
import { pickSome } from './events.ts';

/** What a program does next. `go-client/` has a method for each `op`. A `name` connects a beginning with its end. */
export interface Step {
  readonly op: string;
  readonly name?: string;
  readonly kind?: string;
  readonly key?: string;
  readonly isPrefix?: boolean;
  readonly prevKV?: boolean;
  readonly filter?: 'puts' | 'deletes' | '';
  readonly puts?: readonly string[];
  readonly deletes?: readonly string[];
  readonly count?: number;
}

export type FaultName =
  | 'handover'
  | 'leader killed'
  | 'two killed'
  | 'two frozen'
  | 'two killed, first restarted'
  | 'all killed'
  | 'rolling restart'
  | 'proxy killed'
  | 'tokens expire';

/** A program's steps around one fault. The history waits for all programs after each phase but `during`. */
export interface Round {
  readonly before: Step[];
  /** Steps that must complete although the quorum is lost. */
  readonly withoutQuorum: Step[];
  readonly during: Step[];
  readonly after: Step[];
}

export interface GoProgram {
  /** The first member is the one that is left when the quorum is lost. */
  readonly route: 'first' | 'all' | 'proxy';
  readonly identity: 'none' | 'password' | 'certificate';
  readonly rounds: readonly Round[];
  readonly end: readonly Step[];
}

/** Programs on etcd's Go client that share a cluster, and what happens to that. */
export interface GoPlan {
  readonly tokens: 'none' | 'lasting' | 'expiring' | 'expiring JWT';
  /** The programs begin on etcd 3.5, and the first restart of each member migrates it. */
  readonly holdsVersion: boolean;
  readonly faults: readonly FaultName[];
  readonly programs: readonly GoProgram[];
}

type Setting = Omit<GoPlan, 'programs'>;

const keys = ['a', 'b', 'c'] as const;

/** Every history has one of the first list and `moreFaults` of the second. */
const lostQuorums = ['two killed', 'two frozen'] as const;
const otherFaults = [
  ...['handover', 'leader killed', 'two killed, first restarted', 'all killed'],
  ...['rolling restart', 'proxy killed'],
] as const;

const sparesStreams: readonly FaultName[] = ['handover', 'two frozen', 'tokens expire'];

export const losesQuorum = (fault: FaultName): boolean => fault.startsWith('two ');

/** The kind of tokens and the held version go round with the seed, so that any twelve seeds have every combination. */
export function goPlanOf(seed: number, programCount: number, moreFaults = 2): GoPlan {
  const random = new SeededRandom(seed);
  const choose = new Chooser(random.fork('faults'));
  const tokens = (['expiring JWT', 'lasting', 'expiring', 'none'] as const)[seed % 4] ?? 'none';
  const holdsVersion = seed % 3 === 0;
  const faults: FaultName[] = pickSome(choose, otherFaults, moreFaults);
  const insert = (fault: FaultName) => faults.splice(choose.below(faults.length + 1), 0, fault);
  insert(choose.oneOf(lostQuorums));
  if (tokens.startsWith('expiring')) insert('tokens expire');
  if (holdsVersion) faults.unshift('rolling restart');
  const setting = { tokens, holdsVersion, faults };
  const programOf = (_: unknown, index: number) => generate(setting, new Chooser(random.fork(`program ${index}`)));
  return { ...setting, programs: Array.from({ length: programCount }, programOf) };
}

export function describeGoPlan({ tokens, holdsVersion, faults, programs }: GoPlan): string {
  const access = tokens === 'none' ? 'no authentication' : `${tokens} tokens`;
  return `${programs.length} Go programs, ${access}${holdsVersion ? ', version held' : ''}; ${faults.join('; ')}`;
}

function generate({ tokens, faults }: Setting, choose: Chooser): GoProgram {
  const route = choose.oneOf(['first', 'first', 'all', 'proxy'] as const);
  const isCertified = route !== 'proxy' && choose.percent(35);
  const identity = isCertified ? 'certificate' : tokens === 'none' ? 'none' : 'password';
  /** The steps that end what has begun, and may come at any later time. */
  const open: Step[] = [];
  let named = 0;
  const name = (what: string) => `${what}-${++named}`;
  const begin = (step: Step & { name: string }, end: Omit<Step, 'name'>): Step[] => {
    open.push({ ...end, name: step.name });
    return [step];
  };
  const watch = () => {
    const isPrefix = choose.percent(50);
    const options = { isPrefix, key: isPrefix ? '' : choose.oneOf(keys), prevKV: choose.percent(50) };
    const [kind, filter] = [
      choose.oneOf(['now', 'now', 'past']),
      choose.oneOf(['', '', '', 'puts', 'deletes'] as const),
    ];
    return begin({ op: 'watch', name: name('watch'), kind, filter, ...options }, { op: 'endWatch' });
  };
  const write = (): Step[] => {
    const puts = keys.filter(() => choose.percent(50));
    return [{ op: 'write', puts, deletes: keys.filter((key) => !puts.includes(key) && choose.percent(40)) }];
  };
  const hopeless = ['compacted', ...(tokens === 'none' ? [] : ['foreign'])] as [string, ...string[]];
  const closing = (kind: string): [Step, Step] => {
    const step = { op: 'watch', name: name(`${kind}-watch`), kind, key: 'a' };
    return [step, { op: 'awaitClose', name: step.name }];
  };
  const contend = (kind: string) =>
    begin({ op: 'contend', name: name(kind), kind }, { op: 'handOver', kind: choose.oneOf(['release', 'close']) });
  const actions: (readonly [number, () => Step[]])[] = [
    [6, write],
    [5, watch],
    [4, () => open.splice(choose.below(open.length || 1), 1)],
    [2, () => [{ op: 'get' }]],
    [2, () => contend('lock')],
    [2, () => contend('election')],
    [2, () => begin({ op: 'session', name: name('session') }, { op: 'endSession' })],
    [1, () => closing(choose.oneOf(hopeless))],
    [1, () => [{ op: 'refused', kind: choose.oneOf([...hopeless, 'lease', 'twice', 'future']) }]],
  ];
  const some = (most: number) => choose.several(1 + choose.below(most), () => choose.weighted(actions)()).flat();

  const rounds = faults.map((fault, index): Round => {
    const round: Round = {
      before: [...(index === 0 ? watch() : []), ...some(3)],
      withoutQuorum: [],
      during: [],
      after: [],
    };
    const isCutOff = (lostQuorums as readonly string[]).includes(fault);
    // A frozen member would not tell that it has no leader.
    if (isCutOff && (route === 'first' || fault === 'two killed') && choose.percent(30)) {
      const [step, end] = closing('leader');
      round.before.push(step);
      round.withoutQuorum.push(end);
    }
    // Its stream is not opened again, so its token must last.
    const hasLastingRight = identity !== 'password' || tokens === 'lasting';
    if (isCutOff && route === 'first' && hasLastingRight && choose.percent(50)) {
      const burst = name('burst');
      round.before.push({ op: 'openBurst', name: burst, count: choose.oneOf([2, 20, 200]) });
      round.withoutQuorum.unshift({ op: 'burst', name: burst });
      round.during.push({ op: 'endBurst', name: burst });
    }
    round.during.push(...(choose.percent(30) ? watch() : []), ...some(3));
    if (choose.percent(5)) round.during.push({ op: 'expiringLease', name: name('lease') });
    round.after.push(...some(2));
    if (!sparesStreams.includes(fault) && !(fault === 'two killed' && route !== 'all')) {
      for (const phase of [round.before, round.after]) phase.push({ op: 'countBreak' });
    }
    return round;
  });
  const revoked = tokens !== 'none' && choose.percent(40) ? [{ op: 'revokedWatch', name: name('revoked-watch') }] : [];
  return { route, identity, rounds, end: [...open, ...revoked] };
}

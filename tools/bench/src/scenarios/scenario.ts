import type { Shape } from './shape.ts';

/** The request that h2load repeats in a fixed load. */
export type FixedRequest = 'put' | 'range-linearizable' | 'range-serializable';

/** The requests that our generator sends. */
export type GeneratedWork = 'put' | 'put-many' | 'mixed' | 'range-linearizable';

interface ScenarioBase {
  /** The name used on the command line and in the results. Its first word is the name of its family. */
  readonly name: string;
  /** The title used in the table and the chart. */
  readonly title: string;
  /** The load makes no sense with fewer members than this. */
  readonly membersMin: number;
  /** The size of its cluster, regardless of the command line. */
  readonly members?: 3;
  /** The only shape it runs in, regardless of the command line. */
  readonly shape?: Shape;
  /** The warm-up time, if the default of one second is too short. */
  readonly warmUpSeconds?: number;
  /** How many greedy clients ask for all keys again and again during the load. */
  readonly greedyClients?: number;
  /** Whether the keys must be written before the load starts. */
  readonly filled: boolean;
}

/** A kind of load, which runs in every shape. */
export type Scenario = ScenarioBase &
  (
    | { readonly kind: 'fixed'; readonly request: FixedRequest }
    | { readonly kind: 'generated'; readonly work: GeneratedWork }
    /** Connections with one watch each, on the same key or each on its own. */
    | { readonly kind: 'events'; readonly keys: 'same' | 'own' }
    | { readonly kind: 'watch' | 'bulk' | 'idle' | 'election' }
    /** With `quiet`, one light client runs instead, on databases that are empty or have the pods. */
    | { readonly kind: 'kubernetes'; readonly quiet?: 'empty' | 'full' }
  );

/**
 * All loads, in the order in which they run and are printed. With three members, loads go to the leader unless stated
 * otherwise.
 */
export const allScenarios: readonly Scenario[] = [
  { name: 'put-one', title: 'put, one key', kind: 'fixed', request: 'put', membersMin: 1, filled: false },
  { name: 'put-many', title: 'put, many keys', kind: 'generated', work: 'put-many', membersMin: 1, filled: false },
  {
    name: 'put-all',
    title: 'put, one key, to all members',
    kind: 'generated',
    work: 'put',
    membersMin: 3,
    filled: false,
  },
  {
    name: 'range-linearizable',
    title: 'range, linearizable',
    kind: 'fixed',
    request: 'range-linearizable',
    membersMin: 1,
    filled: false,
  },
  {
    name: 'range-serializable',
    title: 'range, serializable',
    kind: 'fixed',
    request: 'range-serializable',
    membersMin: 1,
    filled: false,
  },
  {
    name: 'range-all',
    title: 'range, linearizable, to all members',
    kind: 'generated',
    work: 'range-linearizable',
    membersMin: 3,
    filled: false,
  },
  {
    name: 'mixed',
    title: 'mixed, 80 % reads, many keys',
    kind: 'generated',
    work: 'mixed',
    membersMin: 1,
    filled: true,
  },
  {
    name: 'neighbours',
    title: 'put, beside eight greedy clients',
    kind: 'generated',
    work: 'put-many',
    membersMin: 1,
    shape: { connections: 1, streams: 1 },
    greedyClients: 8,
    filled: true,
  },
  { name: 'watch', title: 'watch fan-out, events', kind: 'watch', membersMin: 1, filled: false },
  {
    name: 'cluster-put',
    title: 'put, three members, one at a time',
    kind: 'fixed',
    request: 'put',
    membersMin: 1,
    members: 3,
    shape: { connections: 1, streams: 1 },
    // At a few hundred requests per second, the JavaScript engine needs several seconds to compile the code that runs
    // once per request.
    warmUpSeconds: 6,
    filled: false,
  },
  { name: 'kubernetes', title: 'Kubernetes’ load', kind: 'kubernetes', membersMin: 1, filled: false },
  { name: 'quiet-empty', title: 'quiet, empty', kind: 'kubernetes', quiet: 'empty', membersMin: 1, filled: false },
  { name: 'quiet-full', title: 'quiet, with pods', kind: 'kubernetes', quiet: 'full', membersMin: 1, filled: false },
  { name: 'bulk', title: 'bulk txns, restart', kind: 'bulk', membersMin: 1, filled: false },
  { name: 'election', title: 'election after the leader’s kill', kind: 'election', membersMin: 3, filled: false },
  {
    name: 'events-same',
    title: 'delay of an event for all connections',
    kind: 'events',
    keys: 'same',
    membersMin: 1,
    filled: false,
  },
  {
    name: 'events-own',
    title: 'delay of an event for one of many connections',
    kind: 'events',
    keys: 'own',
    membersMin: 1,
    filled: false,
  },
  { name: 'idle', title: 'idle connections and watches', kind: 'idle', membersMin: 1, filled: false },
];

/** Whether the load needs `--idle`. */
export function needsIdle({ kind }: Scenario): boolean {
  return kind === 'idle' || kind === 'events';
}

/** Whether the load's requests go to all members and not just to the leader. */
export function goesToAll(scenario: Scenario): boolean {
  return scenario.name.endsWith('-all');
}

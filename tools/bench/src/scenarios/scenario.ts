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
  /** The only shape it runs in, regardless of the command line. */
  readonly shape?: Shape;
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
    | { readonly kind: 'bulk' | 'cliffs' | 'election' }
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
  { name: 'kubernetes', title: 'Kubernetes’ load', kind: 'kubernetes', membersMin: 1, filled: false },
  { name: 'quiet-empty', title: 'quiet, empty', kind: 'kubernetes', quiet: 'empty', membersMin: 1, filled: false },
  { name: 'quiet-full', title: 'quiet, with pods', kind: 'kubernetes', quiet: 'full', membersMin: 1, filled: false },
  { name: 'bulk', title: 'bulk txns, restart', kind: 'bulk', membersMin: 1, filled: false },
  { name: 'election', title: 'election after the leader’s kill', kind: 'election', membersMin: 3, filled: false },
  { name: 'cliffs', title: 'small workloads of other users', kind: 'cliffs', membersMin: 1, filled: false },
];

/** Whether the load's requests go to all members and not just to the leader. */
export function goesToAll(scenario: Scenario): boolean {
  return scenario.name.endsWith('-all');
}

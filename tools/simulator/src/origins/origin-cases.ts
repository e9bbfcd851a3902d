import { SimulatedDisk } from '@quorate/ports/simulated';
import { Violation } from '../checks/violation.ts';
import { type Name, names, Site } from './site.ts';

/** What an operator has done to a member of a cluster that was stopped. */
const steps = ['old', 'empty', 'forced', 'A by quoratectl', 'B by quoratectl', 'A by etcdutl', 'B by etcdutl'] as const;
type Step = (typeof steps)[number];

export interface OriginCase {
  /** In the order of the starts. */
  readonly steps: readonly Step[];
  /** That of the restores, and of the members that are empty. */
  readonly token: 'same' | 'new';
  /** Whether each member starts only when those before it have had the time to serve. */
  readonly timing: 'apart' | 'together';
  /** How the cluster that was stopped had begun. A second restore from A gives the same data and the same ids. */
  readonly past: 'founded' | 'restored from A';
}

export const originCases: readonly OriginCase[] = (['founded', 'restored from A'] as const).flatMap((past) =>
  (['apart', 'together'] as const).flatMap((timing) =>
    (['same', 'new'] as const).flatMap((token) =>
      steps.flatMap((a) => steps.flatMap((b) => steps.map((c) => ({ steps: [a, b, c], token, timing, past })))),
    ),
  ),
);

/** Time for members to elect a leader, ask those that are down, and serve, in milliseconds. */
const settleMs = 5000;

interface Past {
  readonly disks: ReadonlyMap<Name, SimulatedDisk>;
  readonly snapshots: Readonly<Record<string, Uint8Array>>;
  /** The highest revision that the cluster has given out. */
  readonly revision: number;
}

const pasts = new Map<OriginCase['past'], Promise<Past>>();

/** Snapshot A has the key `a`, B also has `b`, and the members also have `c`. */
async function makePast(past: OriginCase['past']): Promise<Past> {
  const site = new Site(1);
  const snapshots: Record<string, Uint8Array> = {};
  let revision = 0;
  for (const key of ['a', 'b', 'c']) {
    for (const name of names) site.start(name, 'same');
    await site.clock.advance(settleMs);
    for (const name of names) if (!(await site.put(name, key))) throw new Error(`${name} does not serve`);
    revision = site.revisionAt('m3');
    await site.stop(...names);
    snapshots[key.toUpperCase()] = site.databaseOf('m3');
    if (key !== 'a' || past === 'founded') continue;
    for (const name of names) await site.restore(name, snapshots.A as Uint8Array, 'same', 'quoratectl');
  }
  return { disks: site.disks, snapshots, revision };
}

/**
 * Starts the members with their flags, and starts again those that exit, as a service manager does. A client writes
 * wherever it can. `number` chooses the machines' order and the seed. Throws a Violation.
 */
export async function checkOrigins(tried: OriginCase, number: number): Promise<void> {
  if (!pasts.has(tried.past)) pasts.set(tried.past, makePast(tried.past));
  const past = await (pasts.get(tried.past) as Promise<Past>);
  const site = new Site(number);
  site.clock.jumpWall(86_400_000);
  const machines = tried.steps.map((step, at) => ({ step, name: names[(at + number) % 3] as Name }));
  for (const { step, name } of machines) {
    const [snapshot = '', tool] = step.split(' by ') as [string, ('quoratectl' | 'etcdutl')?];
    if (tool) await site.restore(name, past.snapshots[snapshot] as Uint8Array, tried.token, tool);
    else site.disks.set(name, step === 'empty' ? new SimulatedDisk() : (past.disks.get(name)?.copy() as SimulatedDisk));
  }
  const fail = (promise: string, seen: string) => {
    const errors = [...site.errors].map(([name, error]) => `\n${name}: ${error.slice(0, 200)}`).join('');
    return new Violation(promise, `${seen}, in ${JSON.stringify({ ...tried, machines, number })}${errors}`);
  };
  const acknowledged: string[] = [];
  let serving: typeof machines = [];
  for (const count of tried.timing === 'apart' ? [1, 2, 3, 3] : [3, 3]) {
    for (const { step, name } of machines.slice(0, count)) site.start(name, tried.token, step === 'forced');
    await site.clock.advance(settleMs);
    serving = [];
    for (const machine of machines) {
      const key = `${acknowledged.length} at ${machine.name}`;
      if (!(await site.put(machine.name, key))) continue;
      acknowledged.push(key);
      serving.push(machine);
      if (!site.originIdAt(machine.name))
        throw fail('a member that serves knows its origin', `${machine.name} has no id`);
      const keys = site.keysAt(machine.name);
      const lost = acknowledged.filter((each) => !keys.includes(each));
      // Of two groups that serve, the second lacks the write of the first.
      if (lost.length > 0) throw fail('one group serves, and loses nothing', `${machine.name} lacks ${lost}`);
      const expected = { A: 'a', B: 'ab', o: 'abc', f: 'abc', e: undefined }[machine.step[0] as 'A'];
      const earlier = keys.filter((each) => each.length === 1).join('');
      if (earlier !== (expected ?? earlier))
        throw fail('a member serves its own data', `${machine.name} has ${earlier}`);
      const isPreceded = tried.timing === 'apart' && tried.steps[0] !== 'empty';
      if (earlier === '' && isPreceded) throw fail('data never yields to emptiness', `${machine.name} is empty`);
      if (/quoratectl|forced/.test(machine.step) && site.revisionAt(machine.name) <= past.revision) {
        throw fail('no revision twice', `${machine.name} is at ${site.revisionAt(machine.name)}`);
      }
    }
  }
  // Refusing everything would keep all promises above.
  const alike = machines.filter(({ step }) => step !== 'forced' && tried.steps.filter((it) => it === step).length > 1);
  const mustServe = !tried.steps.includes('forced') && (alike.length === 3 || alike[0]?.step !== 'empty');
  const idle = alike.filter((each) => mustServe && !serving.includes(each));
  const isOutrun = serving.some(({ step }) => step === 'empty');
  if (idle.length > 0 && !isOutrun)
    throw fail('a quorum of one origin serves', `${idle.map(({ name }) => name)} does not`);
  if (tried.timing === 'apart' && tried.steps[0] === 'forced' && serving[0] !== machines[0]) {
    throw fail('a cluster that serves is not stopped', 'the forced member does not serve');
  }
  await site.stop(...names);
}

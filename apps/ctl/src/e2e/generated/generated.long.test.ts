// Gives generated command lines, input and signals to etcdctl and to ours, and compares what they store, print and
// exit with. QUORATE_SEED chooses other cases. A failure names its case; `-t 'cases from 150$'` runs those fifty again.
import { freePort } from '@quorate/real-etcd';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Chooser } from '../harness.ts';
import type { Case, Outcome } from './case.ts';
import * as input from './input-cases.ts';
import * as processes from './process-cases.ts';
import { Twin } from './twin.ts';

const seed = Number(process.env.QUORATE_SEED || 1);
const caseCount = process.env.QUORATE_CASES === 'many' ? 5_000 : 300;
const casesPerTest = 50;

type Kind = (choose: Chooser) => Case;

const asProcess = (kind: Kind) => (choose: Chooser) => ({ ...kind(choose), shell: 'exec "$@"' });

/** How many of a hundred cases are of each kind. Those that start our program take ten times as long. */
const shares: readonly (readonly [number, Kind])[] = [
  [49, input.transaction],
  [26, input.commandLine],
  [6, input.leaseCommand],
  [3, input.pipedPassword],
  [2, input.wrongWatchLines],
  [2, asProcess(input.commandLine)],
  [1, asProcess(input.transaction)],
  [1, input.typedPassword],
  [3, processes.lockedCommand],
  [1, processes.watchedCommand],
  [2, processes.interruptedWait],
  [1, processes.interruptedJob],
  [1, processes.interruptedWatchCommand],
  [1, processes.hangup],
  [1, processes.interruptedMirror],
];
const kinds = shares.flatMap(([count, kind]) => Array.from({ length: count }, () => kind));

let twins: readonly [etcd: Twin, ours: Twin];

beforeAll(async () => {
  const peerPort = await freePort();
  twins = await Promise.all([Twin.start('etcd', peerPort), Twin.start('ours', peerPort)]);
});

afterAll(() => Promise.all(twins.map(({ member }) => member[Symbol.asyncDispose]())));

const firstCases = Array.from({ length: caseCount / casesPerTest }, (_, index) => index * casesPerTest);

it.each(firstCases)('cases from %d', { timeout: 600_000 }, async (first) => {
  for (let number = first; number < first + casesPerTest; number++) {
    const given = (kinds[number % kinds.length] ?? input.transaction)(Chooser.ofRequest(seed, number));
    const revision = await resetBoth();
    const [etcd, ours] = await Promise.all([twins[0].run(given, revision), twins[1].run(given, revision)]);
    const name = `seed ${seed}, case ${number}: ${JSON.stringify(given)}`;
    expect.soft(comparable(given, ours), name).toEqual({ ...comparable(given, etcd), ...given.ours });
    if (given.password) expect.soft(etcd.stored, name).toMatchObject({ hasPassword: etcd.status === 0 });
  }
});

/** After a difference, one server may be some revisions behind. */
async function resetBoth(): Promise<number> {
  if (twins.every((twin) => twin.isUntouched)) return twins[0].revision;
  const revision = Math.max(...twins.map((twin) => twin.revision)) + 3;
  await Promise.all(twins.map((twin) => twin.reset(revision)));
  return revision;
}

function comparable({ args, isAtTerminal }: Case, { stdout, stderr, ...rest }: Outcome): Outcome {
  const printed = stdout
    // The lease of a lock is chosen by chance, and time passes.
    .replace(/^(L\/|.*x\/)[0-9a-f]{8,16}$/gm, '$1<lease>')
    .replace(/(remaining\(|"ttl":|"TTL" : )\d+/g, '$1<seconds>');
  return {
    ...rest,
    // etcdctl hides the input only after its prompt. It lists leases in the order in which they expire.
    stdout: isAtTerminal
      ? ''
      : args.includes('list')
        ? printed
            .split(/[\n[\],]/)
            .sort()
            .join()
        : printed,
    stderr: stderr
      .replace(/^(\{"level":|stty: ).*\n/gm, '')
      // For a wrong line of a transaction, etcdctl also prints a usage, or how far it could read.
      .replace(/^Usage:.*\n(?=Error: invalid txn request)/s, '')
      .replace(/^(Error: malformed comparison: .*); got .*/s, '$1\n'),
  };
}

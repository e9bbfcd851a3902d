import { fewClients, type Mutant } from './mutant.ts';

const file = 'packages/diagnosis/src/checks/stop-answers.ts';
const settings = { ...fewClients, faultsMs: 0, thinkMsMax: 1_000, recoveryOdds: 40, stopDrills: 6 };

function mutant(name: string, bug: string, promise: string, find: string, replace: string): Mutant {
  const scenario = { settings, promises: [promise] };
  return { name, bug, known: 'our own review', edits: [{ file, find, replace }], scenario };
}

const serves = 'after a yes, the cluster serves without the member';

/** Wrong answers of `doctor` to the question which member can be stopped. */
export const doctorMutants: readonly Mutant[] = [
  mutant(
    'stop-ignores-links',
    'the leader is stopped although its followers cannot reach each other',
    serves,
    '.filter((other) => isLinked(first, other))',
    '',
  ),
  mutant(
    'stop-ignores-lag',
    'a member is stopped although another one responds and stores nothing',
    serves,
    "if (keepsUp === false) return { what: 'has not stored the latest write' };",
    'if (keepsUp === false) return undefined;',
  ),
  mutant(
    'stop-needs-all',
    'no member of a healthy cluster may be stopped',
    'a healthy member may stop',
    'const quorum = quorumOf(voters.length);',
    'const quorum = voters.length;',
  ),
];

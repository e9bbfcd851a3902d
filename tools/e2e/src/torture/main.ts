// Runs real processes through faults, and checks after each one that every guarantee was kept.
//
//   npm run torture -- 600                    causes faults while clients work, for this many seconds
//   npm run torture -- --rounds 200           the same for this many rounds. --members 1: with a single member;
//                                             --only kill: only faults whose name starts like this
//   npm run torture -- --power-cuts 600       a killed member also loses everything it has not synced
//   npm run torture -- bad-input 600          sends random and damaged bytes and requests to every port
//   npm run torture -- damage 600             damages the files of stopped members and restarts the members
//   … --seed 7                                repeats the same choices in the same order

import { parseArgs } from 'node:util';
import type { ServerKind } from '../programs/server-program.ts';
import { badInput } from './bad-input.ts';
import { damageFiles } from './damage-files.ts';
import { faultRounds } from './fault-rounds.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string' },
    members: { type: 'string', default: '3' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    kind: { type: 'string', default: 'quorate' },
    only: { type: 'string' },
    'power-cuts': { type: 'boolean', default: false },
  },
});

// On these signals, exits normally, so that the members are stopped too.
for (const [signal, status] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const) {
  process.on(signal, () => process.exit(status));
}

const [what = ''] = positionals.filter((word) => !/^\d+$/.test(word));
const [secondsWord] = positionals.filter((word) => /^\d+$/.test(word));
const rounds = options.rounds === undefined ? Number.POSITIVE_INFINITY : Number(options.rounds);
const seconds = Number(secondsWord ?? (options.rounds === undefined ? 60 : Number.POSITIVE_INFINITY));
const task = {
  rounds,
  seconds,
  seed: Number(options.seed),
  members: Number(options.members),
  kind: options.kind as ServerKind,
  only: options.only,
  powerCuts: options['power-cuts'],
};
const kinds = { '': faultRounds, 'bad-input': badInput, damage: damageFiles };
if (!(what in kinds)) throw new Error(`there is no torture ${what}; there are ${Object.keys(kinds).join(' ')}`);
// The clients of a failed round would wait for their members for ever.
if ((await kinds[what as keyof typeof kinds](task)) === false) process.exit(1);

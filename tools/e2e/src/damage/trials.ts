import assert from 'node:assert/strict';
import { basename, join } from 'node:path';
import type { ServiceError } from '@grpc/grpc-js';
import type { Dice } from '../bad-input/dice.ts';
import { KvClient } from '../client/kv-client.ts';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { MemberProcess } from '../process/member-process.ts';
import type { DataCopy } from './data-copy.ts';
import { type Damage, damageFile, damageKinds } from './file-damage.ts';

/**
 * The result of a trial. `refused`: the member reported what is damaged and what to do, either at startup or to a
 * client. `right`: it served the right data.
 */
export type Outcome = 'refused' | 'right';

/** The prefix of all keys that are checked. */
export const prefix = 'k/';

/** A stopped member whose files will be damaged. */
export interface Patient {
  readonly member: MemberProcess;
  readonly copy: DataCopy;
  /**
   * The other members rely on what this one has acknowledged. Once it has rejoined them, it must not go back to an
   * older state.
   */
  readonly hasOthers: boolean;
  /** Expects the running member to have the right data. */
  expectRight(): Promise<void>;
}

/** Every report of damage must name a file and a way to recover. */
const namesFile = /member\/(wal|snap)/;
const waysOut = /restore|remove the member|put the log back|quoratectl/;

/**
 * Damages a member's files, one place at a time, then starts the member and checks the result.
 *
 * @param make creates a member, both at the start and whenever the last one has become unusable
 * @throws if a member serves wrong data, ends without saying what is damaged and what to do, or neither serves nor ends
 */
export async function trials(
  make: () => Promise<Patient & AsyncDisposable>,
  dice: Dice,
  counts: TrialCounts,
  goesOn: () => boolean,
): Promise<void> {
  while (goesOn()) {
    await using patient = await make();
    while (goesOn() && (await trial(patient, dice, counts)));
  }
}

/** Runs one trial. Returns whether the member can be used for another. */
async function trial(patient: Patient, dice: Dice, counts: TrialCounts): Promise<boolean> {
  const { member, copy, hasOthers } = patient;
  copy.restore();
  const damage = damageFile(join(member.dataDir, dice.pick(dice.pick(copy.files))), dice.pick(damageKinds), dice);
  if (damage === undefined) return true;
  try {
    const outcome = await outcomeOf(patient);
    const wasServing = member.isRunning;
    if (wasServing) await member.stop();
    counts.add(damage, outcome);
    if (!hasOthers) return true;
    if (wasServing && outcome === 'right') copy.take();
    return outcome === 'right' || !hadBegun(member);
  } catch (cause) {
    member.keep();
    const where = `${damage.kind} at byte ${damage.offset} of ${damage.path}, which is kept`;
    throw new Error(`${where}; so far ${counts}\n${member.log.tail(5)}`, { cause });
  }
}

/** Whether it had joined the others before it ended. */
function hadBegun(member: MemberProcess): boolean {
  return member.log.parsed().at(-1)?.msg !== 'failed to start';
}

async function outcomeOf({ member, expectRight }: Patient): Promise<Outcome> {
  member.restart();
  const serves = await member.ready().then(
    () => true,
    (error: Error) => {
      if (member.isRunning) throw error;
      return false;
    },
  );
  if (!serves) return refusedBy(member);
  try {
    await expectRight();
    return 'right';
  } catch (error) {
    // The member may find a damaged page only now. It must report the damage, and may then continue or end.
    const { details = '' } = error as Partial<ServiceError>;
    if (namesFile.test(details) && waysOut.test(details)) return 'refused';
    if (member.isRunning) throw error;
    return refusedBy(member);
  }
}

function refusedBy(member: MemberProcess): Outcome {
  const last = member.log.parsed().at(-1);
  assert.equal(last?.level, 'fatal', 'a member that ends by itself says why in its last line');
  const said = String(last?.error);
  assert.match(said, namesFile);
  assert.match(said, waysOut);
  return 'refused';
}

/** A member's keys, and the hash of everything up to a revision. */
export async function contentOf(member: MemberProcess, view: ClusterView, revision: number) {
  using client = new KvClient(member.endpoint);
  const keys = await client.range(prefix);
  const [hash] = await view.hashes([member], revision);
  return { keys, hash: hash?.hash, compactRevision: hash?.compactRevision };
}

/** Counts the results for each kind of damage. */
export class TrialCounts {
  readonly #counts = new Map<string, number>();
  #sum = 0;

  add({ kind, path }: Damage, outcome: Outcome): void {
    const what = basename(path).replace(/.*(?=\.\w+$)/, '*');
    const line = `${what}, ${kind}: ${outcome}`;
    this.#counts.set(line, (this.#counts.get(line) ?? 0) + 1);
    this.#sum++;
  }

  get sum(): number {
    return this.#sum;
  }

  toString(): string {
    const lines = [...this.#counts].sort().map(([line, count]) => `  ${line} ${count}`);
    return [`${this.#sum} damaged files`, ...lines].join('\n');
  }
}

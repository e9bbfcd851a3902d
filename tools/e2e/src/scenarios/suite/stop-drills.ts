import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberProcess } from '../../process/member-process.ts';
import { put, writes } from './gateway.ts';

/** A member gives up its orderly end after 15 s. */
const stopMsMax = 20_000;

/** Holds `doctor --can-stop` to its word: every yes is tried out, and the scenario fails if one is not. */
export class StopDrills {
  /** For each member that got a yes, how often it had been started by then. */
  readonly #allowed = new Map<MemberProcess, number>();
  readonly #restarts: Promise<void>[] = [];

  noteYes(member: MemberProcess): void {
    if (!this.#allowed.has(member)) this.#allowed.set(member, member.starts);
  }

  /**
   * Stops a member and starts it again. Those that have taken writes before must go on without it, and then with it.
   * A member that is down is left to the scenario.
   */
  async drill(member: MemberProcess, members: readonly MemberProcess[]): Promise<void> {
    if (!member.isRunning) return;
    const results = await Promise.allSettled(members.map((each) => put(each, 'probe')));
    const serving = members.filter((_, at) => results[at]?.status === 'fulfilled');
    const others = serving.filter((each) => each !== member);
    const restarted = member
      .stop()
      .then(() => writes(others))
      .then(() => member.restart());
    this.#restarts.push(restarted);
    // On a disk that hangs, the process ends only with the cure.
    await (serving.includes(member) ? restarted : Promise.race([restarted, sleep(stopMsMax)]));
    await writes(serving);
  }

  /** After the scenario: each yes was followed by a start, and all members that run take writes. */
  async verify(members: readonly MemberProcess[]): Promise<void> {
    await Promise.all(this.#restarts);
    for (const [{ name, starts }, before] of this.#allowed)
      assert.ok(starts > before, `the yes for ${name} was not tried`);
    if (this.#allowed.size > 0) await writes(members.filter((each) => each.isRunning || this.#allowed.has(each)));
  }
}

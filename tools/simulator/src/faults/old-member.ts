import { MemberError } from '@quorate/member';
import { AuthUserAddRequest } from '@quorate/protocol';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

/** How often the others are asked to use what the old member does not know, in milliseconds. */
const askMs = 200;

/**
 * Lets members run an old version, which cannot apply changes of users, while clients ask the others to add some. The
 * others must refuse.
 */
export class OldMembers {
  readonly #cluster: SimulatedCluster;
  #pending = 0;
  /** Where there may be users, no member can be that old. */
  #mayHaveUsers: boolean;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#mayHaveUsers = cluster.settings.users > 0;
  }

  /**
   * Replaces a member's version by an old one. Returns a function that upgrades it; undefined if that is impossible.
   */
  run(machine: SimulatedMember): (() => void) | undefined {
    if (this.#mayHaveUsers || this.#pending > 0 || this.#cluster.members.some(({ isOld }) => isOld)) return undefined;
    machine.isOld = true;
    machine.crash('all', 'an old version takes its place');
    this.#ask(machine);
    return () => {
      machine.isOld = false;
      machine.crash('all', 'it is upgraded');
    };
  }

  #ask(machine: SimulatedMember): void {
    if (!machine.isOld) return;
    this.#cluster.clock.setTimer(askMs, () => this.#ask(machine));
    // Before that, the others still know the version that ran there.
    if (!machine.isRunning) return;
    for (const other of this.#cluster.running)
      if (other !== machine && other.life?.isServing) void this.#addUser(other);
  }

  async #addUser(other: SimulatedMember): Promise<void> {
    const request = AuthUserAddRequest.create({ name: 'somebody', options: { noPassword: true } });
    this.#pending++;
    let outcome = 'adds a user';
    try {
      await other.call((member) => member.propose('authUserAdd', request, AuthUserAddRequest.encode(request)));
      this.#mayHaveUsers = true;
    } catch (error) {
      outcome = `adds no user: ${String(error)}`;
      // Nobody knows what became of the others.
      if (!(error instanceof MemberError && error.code === 'not-capable')) this.#mayHaveUsers = true;
    } finally {
      this.#pending--;
    }
    this.#cluster.trace.tell(other.name, () => outcome);
  }
}

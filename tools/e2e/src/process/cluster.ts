import type { PeerNetwork } from '../network/peer-network.ts';
import { type MemberOptions, MemberProcess } from './member-process.ts';

/** Several members that form a cluster. */
export class Cluster {
  readonly members: readonly MemberProcess[];

  private constructor(members: readonly MemberProcess[]) {
    this.members = members;
  }

  /**
   * Starts one member for each of the options, named m1, m2, and so on, and waits until all are ready. They communicate
   * through `network` if it is given.
   */
  static async start(options: readonly MemberOptions[], network?: PeerNetwork): Promise<Cluster> {
    const members = await Promise.all(
      options.map((each, index) => MemberProcess.prepare({ name: `m${index + 1}`, ...each })),
    );
    await network?.join(members);
    return Cluster.of(members, () => Promise.all(members.map((member) => member.ready())));
  }

  /** Starts members that the caller has prepared, and waits for `ready`. Disposes of them if that fails. */
  static async of(members: readonly MemberProcess[], ready: () => Promise<unknown>): Promise<Cluster> {
    const cluster = new Cluster(members);
    for (const member of members) member.start(members);
    try {
      await ready();
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
    return cluster;
  }

  /** The client endpoints of all members. */
  get endpoints(): readonly string[] {
    return this.members.map((member) => member.endpoint);
  }

  assertCleanLogs(): void {
    for (const member of this.members) member.assertCleanLog();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map((member) => member[Symbol.asyncDispose]()));
  }
}

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HashKVResponse, StatusResponse } from '@quorate/protocol';
import { MaintenanceClient } from '../client/maintenance-client.ts';
import type { ClientCertificates } from '../client/unary-call.ts';
import type { WriteLoad } from '../load/write-load.ts';
import type { MemberProcess } from '../process/member-process.ts';
import { eventually } from '../scenarios/suite/gateway.ts';

/** How often to ask the members, in milliseconds. */
const lookMs = 20;

/** A view of a cluster, based on what its members report about themselves. */
export class ClusterView implements Disposable {
  readonly #clients = new Map<MemberProcess, MaintenanceClient>();
  readonly #certificates: ClientCertificates | undefined;

  constructor(certificates?: ClientCertificates) {
    this.#certificates = certificates;
  }

  status(member: MemberProcess, timeoutMs?: number): Promise<StatusResponse> {
    return this.#client(member).status(timeoutMs);
  }

  /** Waits until a member reports that it leads and the others agree. */
  async leader(members: readonly MemberProcess[], msMax = 120_000): Promise<{ member: MemberProcess; term: number }> {
    for (const endMs = performance.now() + msMax; performance.now() < endMs;) {
      const statuses = await Promise.all(members.map((member) => this.status(member, 1000).catch(() => undefined)));
      const [first] = statuses;
      const agreed = statuses.every((status) => status && status.leader !== 0n && status.leader === first?.leader);
      const at = statuses.findIndex((status) => status && status.header?.memberId === status.leader);
      const member = members[at];
      if (agreed && member && first) return { member, term: first.raftTerm };
      await sleep(lookMs);
    }
    throw new Error(`no leader of ${members.map(({ name }) => name).join(', ')} in ${msMax} ms`);
  }

  /** Transfers leadership to a member. */
  async moveLeader(members: readonly MemberProcess[], target: MemberProcess): Promise<void> {
    const { member } = await this.leader(members);
    const id = (await this.status(target)).header?.memberId ?? 0n;
    if (member !== target) await this.#client(member).moveLeader(id);
    assert.equal((await this.leader(members)).member.name, target.name);
  }

  /** Each member's hash of everything up to a revision, which must not be compacted. */
  hashes(members: readonly MemberProcess[], revision: number): Promise<HashKVResponse[]> {
    return Promise.all(members.map((member) => this.#client(member).hashKv(revision)));
  }

  /** Waits until all members are at the same revision, and expects them to hold the same data. */
  async expectSame(members: readonly MemberProcess[]): Promise<void> {
    const statuses = await Promise.all(members.map((member) => this.status(member)));
    const revision = Math.max(...statuses.map((status) => status.header?.revision ?? 0));
    await this.#caughtUp(members, revision);
    let hashes = await this.hashes(members, revision);
    // A compaction may have reached only some of them.
    await eventually('common compaction', async () => {
      if (new Set(hashes.map(({ compactRevision }) => compactRevision)).size === 1) return true;
      hashes = await this.hashes(members, revision);
      return false;
    });
    const said = hashes.map(
      ({ hash, compactRevision }, at) => `${members[at]?.name}: ${hash} since ${compactRevision}`,
    );
    assert.equal(new Set(hashes.map(({ hash }) => hash)).size, 1, `hashes at ${revision}: ${said.join(', ')}`);
  }

  /** Expects all members to hold the same data, including every acknowledged put. */
  async expectNothingLost(load: WriteLoad, members: readonly MemberProcess[]): Promise<void> {
    await this.expectSame(members);
    for (const { endpoint, name } of members) {
      const lost = await load.lostAt(endpoint);
      const of = `of ${load.acknowledged.size} acknowledged puts lost at ${name}`;
      assert.equal(lost.length, 0, `${lost.length} ${of}: ${JSON.stringify(lost.slice(0, 5))}`);
    }
  }

  /** Closes the connection to a member that may never come back. */
  forget(member: MemberProcess): void {
    this.#clients.get(member)?.close();
    this.#clients.delete(member);
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients.values()) client.close();
  }

  async #caughtUp(members: readonly MemberProcess[], revision: number): Promise<void> {
    for (const member of members) {
      for (const endMs = performance.now() + 120_000; ;) {
        const at = (await this.status(member)).header?.revision ?? 0;
        if (at >= revision) break;
        if (performance.now() > endMs) throw new Error(`${member.name} stays at revision ${at} of ${revision}`);
        await sleep(lookMs);
      }
    }
  }

  #client(member: MemberProcess): MaintenanceClient {
    let client = this.#clients.get(member);
    if (!client) {
      client = new MaintenanceClient(member.endpoint, this.#certificates);
      this.#clients.set(member, client);
    }
    return client;
  }
}

import { setTimeout as wait } from 'node:timers/promises';
import { type ClusterView, type Finding, found, nameOf, noted } from '@quorate/diagnosis';
import { keyText } from '@quorate/go-text';
import { RangeRequest } from '@quorate/protocol';
import { differingKey, guidedSections, paced } from '@quorate/protocol/conventions';
import type { MemberSource } from './member-source.ts';

/** Compactions in a row after which the comparison has got no further. */
const attemptsMax = 3;

/**
 * Compares the voters' keys if only some of them run etcd, which takes no part in the members' own comparison. It reads
 * them in sections, because etcd serves nobody while it hashes. After a compaction it continues at a newer revision.
 * The console does not compare at all.
 */
export async function compareWithEtcd(
  source: Pick<MemberSource, 'range' | 'showElapsed'>,
  view: ClusterView,
): Promise<{ readonly hashedRevision?: number; readonly finding?: Finding }> {
  const voters = view.members.filter(({ isLearner }) => !isLearner);
  const asked = voters.filter(({ status }) => status !== undefined);
  const guide = asked.find(({ status }) => status?.build !== undefined);
  if (!view.hasCommitted || !guide || asked.every(({ status }) => status?.build !== undefined)) return {};
  using _ = source.showElapsed('comparing all keys with those of etcd');
  const readerOf = (id: string) =>
    paced(
      (request) => source.range(request, id),
      () => performance.now(),
      wait,
    );
  const others = asked.filter((one) => one !== guide).map((one) => ({ name: nameOf(one), read: readerOf(one.id) }));
  // After a linearizable read, a member has applied all that any other had before.
  const revisionOf = async (id: string) =>
    (await source.range(RangeRequest.create({ key: Uint8Array.of(0), countOnly: true }), id)).header?.revision ?? 0;
  const first = Math.max(...asked.map(({ status }) => status?.revision ?? 0));
  let [revision, from]: [number, Uint8Array | undefined] = [first, undefined];
  const differs = (why: string) => {
    const text = `The members have different keys at revision ${revision}: ${why}.`;
    return { finding: found('critical', 'members-differ/beside-etcd', text) };
  };
  for (let attempt = 1; ; attempt++) {
    try {
      if (attempt > 1) revision = await revisionOf(guide.id);
      for (const member of asked) {
        const reached = await revisionOf(member.id);
        if (reached < revision) return differs(`${nameOf(member)} is only at ${reached}`);
      }
      for await (const section of guidedSections(readerOf(guide.id), revision, from)) {
        const keys = await Promise.all(others.map(({ read }) => differingKey(read, section, revision)));
        const texts = others.flatMap(({ name }, at) => (keys[at] ? `${name} in the key ${keyText(keys[at])}` : []));
        if (texts.length > 0) return differs(`${nameOf(guide)} differs from ${texts.join(', and from ')}`);
        [from, attempt] = [section.rangeEnd, 1];
      }
      return asked.length < voters.length ? {} : { hashedRevision: first };
    } catch (error) {
      const { message } = error as Error;
      if (message.includes('compacted') && attempt < attemptsMax) continue;
      return { finding: noted('unchecked', `Could not compare the keys with those of etcd: ${message}`) };
    }
  }
}

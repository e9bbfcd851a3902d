import {
  type ClusterSource,
  type ClusterView,
  type Finding,
  found,
  nameOf,
  noted,
  quoratectl,
} from '@quorate/diagnosis/internal';

type Json = { readonly header: { readonly revision?: string }; readonly hash?: number; compact_revision?: string };

/**
 * Compares the voters' hashes if only some of them run etcd, which takes no part in the members' own comparison. A hash
 * reads the whole database, so they are asked one after another, and the console does not ask at all.
 */
export async function compareWithEtcd(
  source: ClusterSource,
  view: ClusterView,
): Promise<{ readonly hashedRevision?: number; readonly finding?: Finding }> {
  const voters = view.members.filter(({ isLearner }) => !isLearner);
  const asked = voters.filter(({ status }) => status !== undefined);
  if (!view.hasCommitted || new Set(asked.map(({ status }) => status?.build === undefined)).size < 2) return {};
  const revision = Math.max(...asked.map(({ status }) => status?.revision ?? 0));
  const differs = (why: string): { finding: Finding } => ({
    finding: found(
      'critical',
      'members-differ/beside-etcd',
      `The members have different keys at revision ${revision}: ${why}.`,
      quoratectl(view, `endpoint hashkv --cluster --rev ${revision}`),
    ),
  });
  let reason = 'a compaction or a write came in between';
  // Members hash the revision of a compaction by different rules, unless they are asked for the newest, with 0.
  // That one is the same for all only while nothing is written.
  const isIdle = asked.every(({ status }) => status?.revision === revision);
  for (const wanted of isIdle ? [0, revision] : [revision, 0]) {
    const hashes: Json[] = [];
    try {
      for (const member of asked) {
        // After a linearizable read, a member has applied all that any other had before.
        const { header } = await source.call<Json>('kv/range', { key: 'AA==', count_only: true }, member.id);
        if (Number(header.revision) < revision) return differs(`${nameOf(member)} is only at ${header.revision}`);
        hashes.push(await source.call<Json>('maintenance/hashkv', { revision: String(wanted) }, member.id));
      }
    } catch (error) {
      reason = (error as Error).message;
      if (reason.includes('compacted')) continue;
      break;
    }
    if (new Set(hashes.map((one) => `${one.compact_revision} ${wanted || one.header.revision}`)).size > 1) continue;
    if (hashes.every(({ hash }) => hash === hashes[0]?.hash))
      return asked.length < voters.length ? {} : { hashedRevision: revision };
    return differs(asked.map((member, at) => `${nameOf(member)} has the hash ${hashes[at]?.hash ?? 0}`).join(', '));
  }
  return { finding: noted('unchecked', `Could not compare the keys with those of etcd: ${reason}`) };
}

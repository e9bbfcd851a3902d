import { leaseWarnings } from '@quorate/browsing/internal';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { readKey, writePlan } from './write-plan.ts';

/** `history <key> --restore <revision>`: writes the value that the key had at a revision, byte for byte. */
export async function restoreVersion(context: CommandContext, name: string): Promise<void> {
  const revision = context.flags.number('restore');
  using cluster = await Cluster.connect(context);
  const key = Buffer.from(name);
  const [old, latest] = [await readKey(cluster, key, revision), await readKey(cluster, key)];
  if (old === undefined) throw new CtlError(exitCode.error, `${key} did not exist at revision ${revision}`);
  const isSame = latest !== undefined && Buffer.compare(latest.value, old.value) === 0;
  const leases = { isSame, hadLease: old.lease !== 0n, hasLease: Boolean(latest?.lease) };
  for (const warning of leaseWarnings([leases], 'restored')) context.io.stderr.write(`Warning: ${warning}\n`);
  if (!isSame) await writePlan(context, cluster, [{ key, value: old.value, modRevision: latest?.modRevision ?? 0 }]);
  context.io.stdout.write(isSame ? 'Nothing changed\n' : 'OK\n');
}

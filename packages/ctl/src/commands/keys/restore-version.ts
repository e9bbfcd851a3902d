import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { planWrites } from './import-keys.ts';
import { readKey, writePlan } from './write-plan.ts';

/** `history <key> --restore <revision>`: writes the value and the lease that the key had at a revision. */
export async function restoreVersion(context: CommandContext, name: string): Promise<void> {
  const revision = context.flags.number('restore');
  using cluster = await Cluster.connect(context);
  const key = Buffer.from(name);
  const old = await readKey(cluster, key, revision);
  if (old === undefined) throw new CtlError(exitCode.error, `${key} did not exist at revision ${revision}`);
  const planned = await planWrites(context, cluster, [old]);
  if (planned.some(({ isLeftOut }) => isLeftOut)) {
    throw new CtlError(
      exitCode.error,
      `the lease that ${key} had at revision ${revision} has ended, so nothing was written`,
      'To restore it as a key that never expires, add --without-leases.',
    );
  }
  const plan = planned.filter(({ isSame }) => !isSame);
  await writePlan(context, cluster, plan);
  context.io.stdout.write(plan.length === 0 ? 'Nothing changed\n' : 'OK\n');
}

import { planImport, type WantedKey } from '@quorate/browsing/files';
import { services } from '@quorate/protocol';
import type { PlannedWrite } from '@quorate/protocol/writing';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments } from '../../ctl-error.ts';
import { Name, TextWriter } from '../../printing/text-writer.ts';
import { keyCount } from '../../text/key-count.ts';
import { readKeysFile } from '../diff/read-keys-file.ts';
import { readKey, writePlan } from './write-plan.ts';

/** `import <file>`: writes the keys in a file that differ from those in the cluster. */
export async function importKeys(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [path] = args;
  if (path === undefined || args.length > 1) throw badArguments('import takes one file');
  const warn = (text: string) => io.stderr.write(`Warning: ${text}\n`);
  const entries = await readKeysFile(path, io, flags.string('encoding'), warn);
  using cluster = await Cluster.connect(context);
  const planned = await planWrites(context, cluster, entries);
  const plan = planned.filter(({ isSame, isLeftOut }) => !isSame && !isLeftOut);
  const leftOut = planned.filter(({ isLeftOut }) => isLeftOut);
  const names = new TextWriter();
  for (const { key } of leftOut) names.line('left out ', new Name(key));
  await names.printTo(io.stdout);
  let written = 0;
  const list = async (writes: readonly PlannedWrite[]) => {
    written += writes.length;
    const out = new TextWriter();
    for (const { key, modRevision } of writes) out.line(modRevision ? 'changed ' : 'created ', new Name(key));
    await out.printTo(io.stdout);
  };
  const isTried = flags.bool('dry-run');
  await (isTried ? list(plan) : writePlan(context, cluster, plan, list)).finally(() => {
    const same = `${planned.length - plan.length - leftOut.length} had the same value already`;
    io.stderr.write(`${keyCount(written)} ${isTried ? 'would be written' : 'written'}, ${same}\n`);
    if (leftOut.length === 0) return;
    const remedy = '--without-leases writes such keys, which then never expire';
    io.stderr.write(`${keyCount(leftOut.length)} left out, whose lease has ended (${remedy})\n`);
  });
}

/** Compares keys with those in the cluster, and decides their leases. */
export function planWrites({ flags }: CommandContext, cluster: Cluster, entries: readonly WantedKey[]) {
  const { LeaseTimeToLive } = services['etcdserverpb.Lease'];
  const store = {
    read: (keys: readonly Uint8Array[]) => Promise.all(keys.map((key) => readKey(cluster, key))),
    hasLease: async (id: bigint) => (await cluster.read(LeaseTimeToLive, { id, keys: false })).grantedTtl > 0,
  };
  return planImport(store, entries, flags.bool('without-leases'));
}

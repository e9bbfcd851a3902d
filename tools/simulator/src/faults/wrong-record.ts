import { Database, type ReadBucket } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { KeyValue, PutRequest } from '@quorate/protocol';
import { decoyKey } from '../checks/disk-invariants.ts';
import { asRoot } from '../clients/as-root.ts';
import { directories } from '../cluster/disk-trouble.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';

const wrongVersion = 1_000;
const path = `${directories.database}/db`;

/**
 * Writes a key, and returns a function that changes its record on one member, with a valid checksum, as a bug would.
 * Only a comparison of the members can show that. It happens once in a run.
 */
export function spoilRecord(cluster: SimulatedCluster, machine: SimulatedMember): (() => void) | undefined {
  // A single voter is always right.
  if (cluster.hasDecoy || !cluster.leader || cluster.settings.members < 3) return undefined;
  cluster.hasDecoy = true;
  cluster.idsBeforeDecoy = cluster.members.map(({ id }) => id);
  const put = PutRequest.create({ key: Buffer.from(decoyKey) });
  cluster.leader.call((leader) => leader.propose('put', put, PutRequest.encode(put), asRoot(leader))).catch(() => {});
  return () => {
    if (machine.mayLackData || !machine.member || decoyOf(machine.member.state.backend.bucket('key')) === undefined)
      return;
    machine.crash('all', 'a record of its database is changed');
    machine.disk.settle();
    machine.heldDown++;
    cluster.mayStop = true;
    const disk = new SimulatedDisk();
    disk.place(path, machine.disk.contents(path) ?? new Uint8Array(0));
    cluster.violations.checkLater(async () => {
      if ((await changeDecoy(disk)) && !machine.mayLackData) {
        machine.disk.place(path, disk.contents(path) ?? new Uint8Array(0));
      }
      machine.heldDown--;
    });
  };
}

async function changeDecoy(disk: SimulatedDisk): Promise<boolean> {
  const database = await Database.open({ disk, path });
  const transaction = database.beginWrite();
  const bucket = transaction.createBucketIfMissing('key');
  const decoy = decoyOf(bucket);
  if (decoy) bucket.put(decoy.record, KeyValue.encode({ ...decoy.kv, version: wrongVersion }));
  await transaction.commit();
  await database.close();
  return decoy !== undefined;
}

function decoyOf(bucket: Pick<ReadBucket, 'forEach'>): { record: Uint8Array; kv: KeyValue } | undefined {
  let found: ReturnType<typeof decoyOf>;
  bucket.forEach((record, value = new Uint8Array(0)) => {
    const kv = KeyValue.decode(value);
    if (`${Buffer.from(kv.key)}` === decoyKey) found = { record: record.slice(), kv };
  });
  return found;
}

/** Whether a running member has the wrong record. Undefined if it has none, or cannot read it. */
export function hasWrongRecord({ member }: SimulatedMember): boolean | undefined {
  try {
    const decoy = member && decoyOf(member.state.backend.bucket('key'));
    return decoy && decoy.kv.version === wrongVersion;
  } catch {
    return undefined;
  }
}

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Database } from '@quorate/bbolt';
import { NodeDisk } from '@quorate/node-ports';
import { findRealEtcd } from '@quorate/real-etcd';
import { describe, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { coldValue, putColdValue } from './damage/cold-value.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const pageSize = 4096;
const waitMs = 120_000;
const environment = { ETCD_HOLD_CLUSTER_VERSION: 'true' };
const databaseOf = ({ dataDir }: MemberProcess) => join(dataDir, 'member/snap/db');

async function putCold({ endpoint }: MemberProcess): Promise<void> {
  const client = new KvClient(endpoint);
  await putColdValue((key, value) => client.put(key, value)).finally(() => client.close());
}

/** Opens the database of a stopped member, which checks every page. */
async function isChecksummed(member: MemberProcess): Promise<boolean> {
  const database = await Database.open({ disk: new NodeDisk(), path: databaseOf(member) });
  await database.close();
  return database.isChecksummed;
}

/** Zeros every leaf with the cold value from the middle of that value on, trailer included. */
function loseEnds(file: Buffer): Buffer {
  for (let at = file.indexOf(coldValue); at >= 0; at = file.indexOf(coldValue, at + 1)) {
    let page = at - (at % pageSize);
    while (file.readUInt32LE(page) !== page / pageSize) page -= pageSize;
    file.fill(0, at + pageSize, page + (file.readUInt32LE(page + 12) + 1) * pageSize);
  }
  return file;
}

describe.concurrent('a member', () => {
  it('finds a leaf that has lost its trailer, and gives its database to nobody', async ({ expect }) => {
    await using member = await MemberProcess.single({ kind: 'quorate' });
    await putCold(member);
    await member.bounce();
    // The member has committed since it has published itself, and has nothing more to write.
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    await etcdctl.output(['snapshot', 'save', join(member.folder, 'before.db')]);
    await writeFile(databaseOf(member), loseEnds(await readFile(databaseOf(member))), { flag: 'r+' });
    await expect(etcdctl.output(['snapshot', 'save', join(member.folder, 'after.db')])).rejects.toThrow();
    await member.log.waitFor('the database is damaged', waitMs);
    expect((await fetch(`${member.endpoint}/readyz`)).status).toBe(503);
    await expect(etcdctl.output(['get', 'cold'])).rejects.toThrow(/DataLoss/);
    member.log.ignore(/damaged/);
  });

  it('does not start with the pages of an earlier commit in place of lost writes', async ({ expect }) => {
    await using member = await MemberProcess.single({ kind: 'quorate' });
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    const commit = async (value: string) => {
      await etcdctl.output(['put', 'k', value]);
      await etcdctl.output(['snapshot', 'save', join(member.folder, 'flushed.db')]);
      return readFile(databaseOf(member));
    };
    for (const value of ['1', '2', '3']) await commit(value);
    const older = await commit('4');
    await commit('5');
    await member.stop();
    const metas = (await readFile(databaseOf(member))).subarray(0, 2 * pageSize);
    await writeFile(databaseOf(member), Buffer.concat([metas, older.subarray(metas.length)]));
    member.log.ignore(/damaged/);
    member.restart();
    expect((await member.ended()).code).toBe(1);
    expect(member.log.raw.join('\n')).toMatch(/snap\/db: page \d+ .* so a write was lost/);
  });

  it('stays ready after one failed read of its scrubber', async ({ expect }) => {
    await using member = await MemberProcess.prepare({ kind: 'quorate' });
    const fault = join(member.folder, 'fault');
    await writeFile(fault, '');
    member.setEnvironment('NODE_OPTIONS', `--import=${inRepository('tools/e2e/src/disk/failing-calls.ts')}`);
    member.setEnvironment('QUORATE_E2E_DISK_FAULT', fault);
    member.start([member]);
    await member.ready();
    await writeFile(fault, 'EIO');
    await expect.poll(() => readFile(fault, 'utf8'), { timeout: waitMs }).toBe('');
    await new Etcdctl('3.5', [member.endpoint]).output(['snapshot', 'save', join(member.folder, 'after.db')]);
    expect((await fetch(`${member.endpoint}/readyz`)).status).toBe(200);
    expect(member.log.raw.join('\n')).not.toContain('damaged');
  });

  for (const release of ['3.5', '3.6', '3.7'] as const) {
    const etcd = findRealEtcd('etcd', release);
    it.runIf('path' in etcd)(`takes turns with etcd ${release}, and vouches for its pages too`, async ({ expect }) => {
      const program = 'path' in etcd ? [etcd.path] : [];
      await using member = await MemberProcess.single({ kind: 'etcd', program, environment });
      const etcdctl = new Etcdctl('3.5', [member.endpoint]);
      await putCold(member);
      for (const next of ['quorate', 'etcd', 'quorate'] as const) {
        await member.stop();
        expect(await isChecksummed(member)).toBe(member.kind === 'quorate');
        member.restart(next);
        await member.ready();
        await etcdctl.output(['put', 'turn', next]);
        expect(await etcdctl.output(['get', 'cold'])).toContain(coldValue);
      }
      await member.stop();
      await writeFile(databaseOf(member), loseEnds(await readFile(databaseOf(member))));
      await expect(isChecksummed(member)).rejects.toThrow('its checksum is wrong');
    });
  }
});

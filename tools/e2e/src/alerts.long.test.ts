import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { mkdir, mkdtemp, mkdtempDisposable, open, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EtcdClient } from '@quorate/client';
import { freePort } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Recording, rulesFile } from './alerts/recording.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { damageColdValue, putColdValue } from './damage/cold-value.ts';
import { stopAndChange } from './damage/stop-and-change.ts';
import { WriteLoad } from './load/write-load.ts';
import { scrape } from './metrics/scrape.ts';
import { PeerNetwork } from './network/peer-network.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { TlsFiles } from './process/tls-files.ts';

const alerts = [...readFileSync(rulesFile, 'utf8').matchAll(/- alert: (\w+)/g)].map(([, name = '']) => name);

function hasPromtool(): boolean {
  try {
    execFileSync('promtool', ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

const canTest = hasPromtool();
const remark = canTest ? '' : ' (not tried: promtool of the package prometheus is missing)';

/** The number of scrapes before and during a fault. To Prometheus, each takes a minute. */
const before = 4;
const during = 14;

/** After failures, a writer of backups pauses for up to a minute before it tries again. */
const patiently = { interval: 500, timeout: 150_000 };

const backupMetric = (member: MemberProcess, name: string) => async () =>
  (await scrape(member)).get(`quorate_backup_${name}`)?.samples.get(`quorate_backup_${name}`);

/** A folder that becomes a file and a folder again, each in one step, so that a writer cannot create it in between. */
async function mountedFolder() {
  const parent = await mkdtempDisposable(join(tmpdir(), 'quorate-backups-'));
  const at = (name: string) => join(parent.path, name);
  const linkTo = (name: string) => symlink(name, at('next')).then(() => rename(at('next'), at('folder')));
  await mkdir(at('disk'));
  await writeFile(at('file'), 'not a folder');
  await linkTo('disk');
  const [mount, unmount] = [() => linkTo('disk'), () => linkTo('file')];
  return { path: at('folder'), mount, unmount, [Symbol.asyncDispose]: parent.remove };
}

describe(`alerts${remark}`, () => {
  let network: PeerNetwork;
  let cluster: Cluster;
  let load: WriteLoad;
  const failpoints = new Map<MemberProcess, string>();
  const tested = new Set<string>();

  beforeAll(async () => {
    if (!canTest) return;
    network = new PeerNetwork();
    const addresses = await Promise.all([1, 2, 3].map(async () => `127.0.0.1:${await freePort()}`));
    cluster = await Cluster.start(
      addresses.map((address) => ({ environment: { GOFAIL_HTTP: address } })),
      network,
    );
    for (const [at, member] of cluster.members.entries()) failpoints.set(member, addresses[at] ?? '');
    load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 50 });
  });
  afterAll(async () => {
    await load?.stop();
    await cluster?.[Symbol.asyncDispose]();
    await network?.[Symbol.asyncDispose]();
    if (canTest) expect([...tested].sort(), 'every alert has its fault').toEqual([...alerts].sort());
  });

  /** Expects no alerts before a fault, and exactly these alerts afterwards. */
  async function expectAlerts(
    expected: readonly string[],
    members: readonly MemberProcess[],
    fault: () => Promise<unknown>,
    mend: () => Promise<unknown>,
  ): Promise<void> {
    const recording = await Recording.begin();
    await recording.watch(members, before);
    await fault();
    await recording.watch(members, during);
    await mend();
    await recording.expectFiring(before, expected);
    for (const alert of expected) tested.add(alert);
  }

  const everywhere = (point: string, method: 'PUT' | 'DELETE', body?: string) => () =>
    Promise.all(
      [...failpoints.values()].map((address) => fetch(`http://${address}/${point}`, { method, body: body ?? null })),
    );

  it('a log that is slow', async () => {
    if (!canTest) return;
    const [slow, quick] = [everywhere('walBeforeSync', 'PUT', 'sleep("700ms")'), everywhere('walBeforeSync', 'DELETE')];
    await expectAlerts(['QuorateSlowLog'], cluster.members, slow, quick);
  });

  it('a database that is slow', async () => {
    if (!canTest) return;
    const [slow, quick] = [everywhere('beforeCommit', 'PUT', 'sleep("700ms")'), everywhere('beforeCommit', 'DELETE')];
    await expectAlerts(['QuorateSlowDatabase'], cluster.members, slow, quick);
  });

  it('a network that is slow', async () => {
    if (!canTest) return;
    const slow = async () => network.everywhere({ delayMs: [150, 160] });
    await expectAlerts(['QuorateSlowNetwork'], cluster.members, slow, async () => network.heal());
  });

  it('leaders that change', async () => {
    if (!canTest) return;
    using view = new ClusterView();
    const change = async () => {
      for (const member of [...cluster.members, ...cluster.members]) await view.moveLeader(cluster.members, member);
    };
    await expectAlerts(['QuorateManyLeaderChanges'], cluster.members, change, async () => {});
  });

  it('a lost quorum', async () => {
    if (!canTest) return;
    using view = new ClusterView();
    const { member: leader } = await view.leader(cluster.members);
    const others = cluster.members.filter((member) => member !== leader);
    // A call that its client gives up first counts as cancelled, not as failed. These fail at once without a leader.
    await using client = new EtcdClient({ endpoints: leader.endpoint });
    const reads = setInterval(() => client.kv.get('k', { requireLeader: true, timeoutMs: 500 }).catch(() => {}), 100);
    using _reading = { [Symbol.dispose]: () => clearInterval(reads) };
    await expectAlerts(
      ['QuorateMemberDown', 'QuorateNoLeader', 'QuorateProposalsFail', 'QuorateRequestsFail'],
      cluster.members,
      () => Promise.all(others.map((member) => member.stop('SIGKILL'))),
      async () => {
        for (const member of others) member.restart();
        await Promise.all(others.map((member) => member.ready()));
      },
    );
    // The remaining tests have members of their own.
    await load.stop();
  });

  it.concurrent('a database that is full', async () => {
    if (!canTest) return;
    await using member = await MemberProcess.single({ flags: [`--quota-backend-bytes=${4 * 1024 * 1024}`] });
    const value = Buffer.alloc(64 * 1024).toString('base64');
    const fill = async () => {
      for (let n = 0; n < 80; n++) {
        const body = JSON.stringify({ key: Buffer.from(`k${n}`).toString('base64'), value });
        await fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body }).then((response) => response.text());
      }
    };
    await expectAlerts(['QuorateSpaceLow', 'QuorateAlarm'], [member], fill, async () => {});
  });

  it.concurrent('a database that grows steadily', async ({ expect }) => {
    if (!canTest) return;
    await using member = await MemberProcess.single({ flags: ['--quota-backend-bytes=64MiB'] });
    const recording = await Recording.begin();
    await recording.watch([member], before);
    const body = JSON.stringify({ key: 'YQ==', value: Buffer.alloc(100_000).toString('base64') });
    const grow = async () => {
      await (await fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body })).text();
      return (await fetch(`${member.endpoint}/metrics`)).text();
    };
    await expect.poll(grow, { interval: 1000, timeout: 150_000 }).toContain('remaining_seconds{resource="quota"}');
    await recording.watch([member], 1);
    recording.hold(61);
    await recording.expectFiring(before, ['QuorateSpaceRunningOut']);
    tested.add('QuorateSpaceRunningOut');
  }, 400_000);

  it.concurrent('a prefix that is nearly full', async () => {
    if (!canTest) return;
    await using member = await MemberProcess.single({ flags: ['--quota-prefix=a=1MiB'] });
    const body = JSON.stringify({ key: 'YQ==', value: Buffer.alloc(900_000).toString('base64') });
    const fill = () => fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body });
    await expectAlerts(['QuoratePrefixQuotaLow'], [member], fill, async () => {});
  });

  it.concurrent('a value that does not fit into the quota of its prefix', async () => {
    if (!canTest) return;
    await using member = await MemberProcess.single({ flags: ['--quota-prefix=a=64KiB'] });
    const body = JSON.stringify({ key: 'YQ==', value: Buffer.alloc(100_000).toString('base64') });
    const write = () => fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body });
    // The alert ends ten minutes after the last refusal, so the client keeps trying.
    let retries: NodeJS.Timeout | undefined;
    using _ = { [Symbol.dispose]: () => clearInterval(retries) };
    const keepWriting = async () => {
      await write();
      retries = setInterval(() => write().catch(() => {}), 200);
    };
    await expectAlerts(['QuoratePrefixQuotaRefusing'], [member], keepWriting, async () => {});
  });

  it.concurrent('certificates that are replaced with ones that expire soon', async () => {
    if (!canTest) return;
    using files = new TlsFiles();
    await using member = await MemberProcess.single({ peerScheme: 'https', flags: files.memberFlags('peer', 365) });
    const replace = async () => {
      files.issue('peer', 5);
      files.trustAlso(TlsFiles.authority('old', 1).certificate);
    };
    await expectAlerts(
      ['QuorateCertificateExpiring', 'QuorateCertificateRunningOut'],
      [member],
      replace,
      async () => {},
    );
  });

  it.concurrent('a database that is damaged', async () => {
    if (!canTest) return;
    await using member = await MemberProcess.single();
    await using client = new EtcdClient({ endpoints: member.endpoint });
    await putColdValue((key, value) => client.kv.put(key, value));
    const damage = async () => {
      await damageColdValue(member);
      await member.log.waitFor('the database is damaged', 120_000);
    };
    await expectAlerts(['QuorateDatabaseDamaged'], [member], damage, async () => {});
  });

  it.concurrent('a database that was repaired', async () => {
    if (!canTest) return;
    await using pair = await Cluster.start([{}, {}]);
    const [member] = pair.members as [MemberProcess];
    await using client = new EtcdClient({ endpoints: member.endpoint });
    await putColdValue((key, value) => client.kv.put(key, value));
    const repair = async () => {
      const from = member.log.raw.length;
      await damageColdValue(member);
      await member.log.waitFor('ready to serve client requests', 120_000, from);
    };
    await expectAlerts(['QuorateDatabaseRepaired'], [member], repair, async () => {});
  });

  it.concurrent('members with different keys', async () => {
    if (!canTest) return;
    await using pair = await Cluster.start([{}, {}]);
    const [member, odd] = pair.members as [MemberProcess, MemberProcess];
    await using client = new EtcdClient({ endpoints: member.endpoint });
    await client.kv.put('k', 'value');
    const change = async () => {
      await stopAndChange(odd);
      odd.restart();
      await odd.ready();
      await member.log.waitFor('members have different keys', 120_000);
    };
    await expectAlerts(['QuorateMembersDiffer'], [member], change, async () => {});
  });

  it.concurrent('a place for backups that is gone', async ({ expect }) => {
    if (!canTest) return;
    await using folder = await mountedFolder();
    await using member = await MemberProcess.single({
      flags: [`--backup-to=file://${folder.path}`, '--backup-verify=3s'],
    });
    const put = () => fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body: '{"key":"YQ=="}' });
    await put();
    await expect.poll(backupMetric(member, 'verified_timestamp_seconds'), patiently).toBeGreaterThan(0);
    const lose = async () => {
      await folder.unmount();
      await put();
      // An alert must not fire for what an object store does now and then.
      await expect.poll(backupMetric(member, 'missing_seconds'), patiently).toBeGreaterThan(30);
      await expect.poll(backupMetric(member, 'failing'), patiently).toBe(1);
      await expect.poll(backupMetric(member, 'verification_failures_total'), patiently).toBeGreaterThan(0);
    };
    const expected = [
      'QuorateBackupBehind',
      'QuorateBackupFailing',
      'QuorateBackupNotRestorable',
      'QuorateBackupUnverified',
    ];
    await expectAlerts(expected, [member], lose, async () => {});
  }, 400_000);

  it.concurrent('changes that were compacted before they were backed up', async ({ expect }) => {
    if (!canTest) return;
    await using folder = await mountedFolder();
    await using member = await MemberProcess.single({ flags: [`--backup-to=file://${folder.path}`] });
    const post = async (path: string, body: object) => {
      const response = await fetch(`${member.endpoint}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
      expect(response.status).toBe(200);
      return (await response.json()) as { readonly header: { readonly revision: string } };
    };
    await post('put', { key: 'YQ==' });
    await expect.poll(backupMetric(member, 'copied_timestamp_seconds'), patiently).toBeGreaterThan(0);
    const lose = async () => {
      await folder.unmount();
      // More than a member keeps in memory for its backups.
      const value = Buffer.alloc(1_000_000).toString('base64');
      let revision = '';
      for (let n = 0; n < 100; n++) revision = (await post('put', { key: 'YQ==', value })).header.revision;
      await post('compaction', { revision });
      await folder.mount();
      await expect.poll(backupMetric(member, 'restarts_total'), patiently).toBeGreaterThan(0);
    };
    await expectAlerts(['QuorateBackupBeganAnew'], [member], lose, async () => {});
  }, 400_000);

  it.concurrent('backups that outgrow their size limit', async ({ expect }) => {
    if (!canTest) return;
    await using folder = await mountedFolder();
    await using member = await MemberProcess.single({
      flags: [`--backup-to=${folder.path}`, '--backup-size-limit=4MiB'],
    });
    const post = (path: string, body: object) =>
      fetch(`${member.endpoint}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) }).then((response) =>
        response.text(),
      );
    const outgrow = async () => {
      for (let revision = 2; revision < 100; revision++) {
        await post('put', { key: 'YQ==', value: randomBytes(250_000).toString('base64') });
        await post('compaction', { revision, physical: true });
      }
      await expect.poll(backupMetric(member, 'evictions_total'), patiently).toBeGreaterThan(0);
    };
    await expectAlerts(['QuorateBackupWindowShortened'], [member], outgrow, async () => {});
  }, 400_000);

  it.concurrent('an audit log that cannot be written', async () => {
    if (!canTest) return;
    const folder = await mkdtemp(join(tmpdir(), 'quorate-audit-'));
    const pipe = join(folder, 'audit');
    execFileSync('mkfifo', [pipe]);
    const reader = await open(pipe, 'r+');
    await using member = await MemberProcess.single({ flags: [`--audit-log=${pipe}`] });
    const lose = async () => {
      await reader.close();
      await fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body: '{"key":"YQ=="}' });
    };
    await expectAlerts(['QuorateLogLinesLost'], [member], lose, () => rm(folder, { recursive: true }));
  });

  it('a member with more work than it can do', async () => {
    if (!canTest) return;
    await using member = await MemberProcess.single();
    const post = (path: string, body: object) =>
      fetch(`${member.endpoint}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) }).then((response) =>
        response.arrayBuffer(),
      );
    for (let n = 0; n < 50; n++) {
      const put = (m: number) => ({
        requestPut: { key: Buffer.from(`k${n}/${m}`).toString('base64'), value: 'dmFsdWU=' },
      });
      await post('txn', { success: Array.from({ length: 100 }, (_, m) => put(m)) });
    }
    let isBusy = true;
    const read = async () => {
      while (isBusy) await post('range', { key: 'AA==', range_end: 'AA==' }).catch(() => {});
    };
    const fault = async () => {
      for (let n = 0; n < 8; n++) void read();
    };
    await expectAlerts(['QuorateBusy'], [member], fault, async () => {
      isBusy = false;
    });
  });
});

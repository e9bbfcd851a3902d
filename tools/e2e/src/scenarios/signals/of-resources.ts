import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { TlsFiles } from '../../process/tls-files.ts';
import { startApart } from '../suite/distance.ts';
import { call, eventually, put, type Target, writes } from '../suite/gateway.ts';
import { type Fault, leaderFirst, metricAt, restart, trickle } from './fault.ts';
import { needsSteeredDisk, onSteeredDisks, steeredDisk } from './steered-disk.ts';

const putMany = (target: Target, count: number, keyOf: (at: number) => string) =>
  call(target, 'kv/txn', {
    success: Array.from({ length: count }, (_, at) => ({ requestPut: { key: btoa(keyOf(at)), value: 'eA==' } })),
  });

/** Deletes all keys below `data/`, and compacts. */
async function deleteData(target: Target): Promise<void> {
  type Deleted = { header: { revision: string } };
  const { header } = await call<Deleted>(target, 'kv/deleterange', { key: btoa('data/'), range_end: btoa('data0') });
  await call(target, 'kv/compaction', { revision: header.revision, physical: true });
}

export const ofResources: readonly Fault[] = [
  {
    condition: 'disk-full',
    name: '500 KB are free on the disk of a member, and then two inodes',
    alerts: ['QuorateDiskFull', 'QuorateDiskLow'],
    async run(world, signals) {
      const members = await world.three();
      const [a, , c] = members;
      const statusOf = (member: Target) => (member === c ? 3 : 1);
      world.shell(`mount -t tmpfs -o size=500m small ${c.folder}`);
      for (const member of members) member.start(members);
      await writes(members);
      await put(a, 'large', 'x'.repeat(1_000_000));
      await signals.watch(members);
      const usedKiB = Number(world.shell(`df -k --output=used ${c.folder} | tail -1`));
      world.shell(`mount -o remount,size=${usedKiB + 500}k ${c.folder}`);
      await signals.raised(/of m3 has only \d+ KiB free/);
      await signals.answers(statusOf);
      const inodes = Number(world.shell(`df --output=iused ${c.folder} | tail -1`));
      world.shell(`mount -o remount,size=500m,nr_inodes=${inodes + 2} ${c.folder}`);
      await signals.raised(/of m3 has no bytes or no inodes free/);
      await signals.answers(statusOf);
      world.shell(`mount -o remount,nr_inodes=10000 ${c.folder}`);
      await signals.well();
      await signals.answers(() => 0, [c]);
    },
  },
  {
    condition: 'memory-short',
    name: 'the keys take almost all memory',
    alerts: ['QuorateMemoryShort'],
    async run(world, signals) {
      const [member] = await signals.watch([await world.single({ flags: ['--memory-limit=230MiB'] })]);
      const fill = async () => {
        for (let batch = 0; batch < 400; batch++) {
          await putMany(member, 100, (at) => `data/${batch}/${at}/`.padEnd(8_000, 'k'));
        }
      };
      await assert.rejects(fill, /space exceeded/);
      await signals.raised(/takes almost all memory/);
      await restart([member], '--memory-limit=2GiB');
    },
  },
  {
    condition: 'database-full',
    name: 'the history of one key fills the quota',
    alerts: ['QuorateSpaceLow', 'QuorateAlarm'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a] = await signals.watch(await world.cluster({ flags: [`--quota-backend-bytes=${4 * 2 ** 20}`] }));
      const write = () => put(a, 'data/state', 'x'.repeat(200_000)).then(() => '', String);
      await eventually('refusal', async () => (await write()).includes('database space exceeded'));
      await signals.follow(await signals.raised(/has reached its quota/));
      await writes([a]);
    },
  },
  {
    condition: 'space-running-out',
    name: 'the database grows steadily',
    alerts: ['QuorateSpaceRunningOut'],
    async run(world, signals) {
      const [member] = await signals.watch([await world.single({ flags: ['--quota-backend-bytes=64MiB'] })]);
      // The forecast needs growth from the first third of its samples on.
      await restart([member]);
      {
        using _ = trickle(member, 'data/state', 'x'.repeat(20_000));
        await signals.follow(await signals.raised(/m1 reaches its quota in/));
      }
      await deleteData(member);
    },
  },
  {
    condition: 'prefix-full',
    name: 'a prefix is nearly full, and refuses a write',
    alerts: ['QuoratePrefixQuotaLow', 'QuoratePrefixQuotaRefusing'],
    async run(world, signals) {
      const [member] = await signals.watch([await world.single({ flags: ['--quota-prefix=data/=1MiB'] })]);
      await put(member, 'data/a', 'x'.repeat(900_000));
      await assert.rejects(put(member, 'data/b', 'x'.repeat(200_000)), /prefix quota exceeded/);
      await signals.follow(await signals.raised(/The keys below data\/ .* 85 %/));
      await deleteData(member);
    },
  },
  {
    condition: 'files-short',
    name: 'a client leaks connections',
    alerts: ['QuorateFilesShort'],
    isOnEtcd: true,
    async run(world, signals) {
      const member = await world.member();
      member.startThrough([...world.on(member), 'prlimit', '--nofile=600:600']);
      member.start([member]);
      await writes([member]);
      await signals.watch([member]);
      const leaked = Array.from({ length: 360 }, () => connect(member.clientPort, member.host).on('error', () => {}));
      for (const socket of leaked) socket.write('GET /version HTTP/1.1\r\nHost: member\r\n\r\n');
      await Promise.all(leaked.map((socket) => once(socket, 'data')));
      await signals.raised(/m1 has \d+ of at most 600 files open/);
      for (const socket of leaked) socket.destroy();
    },
  },
  {
    condition: 'disk-slow',
    name: 'a sync takes 0.7 s',
    alerts: ['QuorateSlowLog', 'QuorateSlowDatabase'],
    needs: needsSteeredDisk,
    isOnEtcd: true,
    async run(world, signals) {
      const { members, diskOf } = await onSteeredDisks(world);
      const [leader, , c] = await leaderFirst(await signals.watch(members));
      diskOf(c).set('slow', true);
      using _ = trickle(leader);
      await signals.raised(new RegExp(`Slow disks delay writes.* at ${c.name}`));
      diskOf(c).set('slow', false);
    },
  },
  {
    condition: 'network-slow',
    name: 'a round trip takes 300 ms',
    alerts: ['QuorateSlowNetwork'],
    async run(world, signals) {
      const members = await world.three();
      const setRoundTrip = await startApart(members, 1);
      await writes(members);
      await signals.watch(members);
      setRoundTrip(300);
      await signals.raised(/A round trip between m\d and m\d takes/);
      setRoundTrip(1);
    },
  },
  {
    condition: 'busy',
    name: 'clients list all keys without a pause',
    alerts: ['QuorateBusy'],
    async run(world, signals) {
      const [member] = await signals.watch([await world.single()]);
      for (let batch = 0; batch < 200; batch++) await putMany(member, 100, (at) => `data/${batch}/${at}`);
      let isListing = true;
      const list = async () => {
        const request = { key: 'AA==', range_end: 'AA==', limit: 1, sort_target: 'VALUE', sort_order: 'DESCEND' };
        while (isListing) await call(member, 'kv/range', request).catch(() => {});
      };
      const clients = Array.from({ length: 4 }, list);
      await signals.raised(/The thread of m1 is fully busy/);
      isListing = false;
      await Promise.all(clients);
    },
  },
  {
    condition: 'thread-stalled',
    name: 'a read of the database takes 1.5 s',
    alerts: ['QuorateThreadStalled'],
    needs: needsSteeredDisk,
    async run(world, signals) {
      const member = await world.member();
      const disk = steeredDisk(world, member);
      member.start([member]);
      await writes([member]);
      for (let count = 0; count < 20; count++) await put(member, `data/${count}`, 'x'.repeat(20_000));
      // After a restart, the member has none of these pages in its memory.
      await restart([member]);
      await signals.watch([member]);
      world.shell(`dd if=${member.dataDir}/member/snap/db iflag=nocache count=0 status=none`);
      disk.delayReads(1_500);
      await call(member, 'kv/range', { key: btoa('data/3'), serializable: true });
      disk.delayReads(0);
      await signals.raised(/The thread of m1 was blocked/);
      const line = member.log.parsed().findLast(({ level, cause }) => level === 'warn' && cause === 'disk');
      assert.match(JSON.stringify(line), /event loop took too long.*snap\/db.*Range.*readNow/);
      assert.ok((await metricAt(member, 'quorate_event_loop_stall_seconds_total{cause="disk"}')) >= 1.4);
      await restart([member]);
    },
  },
  {
    condition: 'not-scheduled',
    name: 'a member is suspended three times',
    alerts: ['QuorateNotScheduled'],
    async run(world, signals) {
      const [member] = await signals.watch([await world.single()]);
      const told = () => member.log.parsed().filter(({ level, msg }) => level === 'warn' && /not scheduled/.test(msg));
      for (let pauses = 1; pauses <= 3; pauses++) {
        member.signal('SIGSTOP');
        await sleep(1_300);
        member.signal('SIGCONT');
        await eventually('log line', () => told().length >= pauses);
      }
      await signals.raised(/The process of m1 was not scheduled .* \d times/);
      await restart([member]);
    },
  },
  {
    condition: 'certificate-expires',
    name: 'a peer certificate and an authority are about to expire',
    alerts: ['QuorateCertificateExpiring', 'QuorateCertificateRunningOut'],
    async run(world, signals) {
      const files = new TlsFiles();
      await signals.watch([await world.single({ peerScheme: 'https', flags: files.memberFlags('peer', 365) })]);
      files.issue('peer', 5);
      files.trustAlso(TlsFiles.authority('old', 1).certificate);
      await signals.raised(/The peer certificate "CN=peer" of m1 .* expires on/);
      files.issue('peer', 365);
      files.trustAlso('');
    },
  },
  {
    condition: 'log-failing',
    name: 'the disk of the audit log is full',
    alerts: ['QuorateLogLinesLost'],
    async run(world, signals) {
      world.shell('mkdir logs; mount -t tmpfs -o size=1m small logs');
      const [member] = await signals.watch([await world.single({ flags: [`--audit-log=${world.folder}/logs/audit`] })]);
      world.shell('cat /dev/zero > logs/filler || true');
      using _ = trickle(member);
      await signals.raised(/The audit log of m1 loses its lines/);
      world.shell('rm logs/filler');
    },
  },
];

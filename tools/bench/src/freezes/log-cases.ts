import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, openSync, readdirSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { services } from '@quorate/protocol';
import { LoadError } from '../load/load-result.ts';
import { ProbedCluster } from './probed-cluster.ts';
import type { Setting } from './setting.ts';

/** The default size at which a log is rotated. */
const logBytes = 100 * 1024 * 1024;

/** Longer than a lease, in milliseconds. */
const pauseMs = 8_000;

/** How long three members may take to compress their logs, in milliseconds. */
const compressionMsMax = 300_000;

/** The cases that depend on where logs go, each on a cluster of its own. */
export async function runLogCases({ program, report }: Setting): Promise<void> {
  {
    const log = nearlyFullLog();
    await using cluster = await ProbedCluster.start(program, ({ folder }) => {
      writeFileSync(`${folder}/audit`, log, { flush: true });
      return ['--audit-log=audit', '--log-rotation-config-json={"compress":true}'];
    });
    const isDone = () => cluster.members.every(({ folder }) => readdirSync(folder).some((name) => /\.gz$/.test(name)));
    const rotate = async () => {
      await causeLines(cluster);
      for (const untilMs = performance.now() + compressionMsMax; !isDone(); await sleep(100)) {
        if (performance.now() > untilMs) throw new LoadError('the logs were not compressed');
      }
    };
    report('a log of 100 MB is rotated and compressed', await cluster.measure(rotate));
  }
  for (const output of ['the audit log', 'standard error']) {
    using readers = new DisposableStack();
    await using cluster = await ProbedCluster.start(program, (member) => {
      execFileSync('mkfifo', [`${member.folder}/pipe`]);
      readers.adopt(openSync(`${member.folder}/pipe`, 'r+'), closeSync);
      if (output === 'the audit log') return ['--audit-log=pipe'];
      member.startThrough(['sh', '-c', 'exec "$@" 2>pipe', 'sh']);
      return ['--warning-apply-duration=1ns'];
    });
    const overflow = async () => void (await Promise.all([causeLines(cluster), sleep(pauseMs)]));
    report(`the reader of ${output} pauses`, await cluster.measure(overflow));
  }
}

/** Leaves room for the lines of a cluster's start. */
function nearlyFullLog(): Buffer {
  const line = () => {
    const key = `/registry/pods/default/${randomBytes(8).toString('hex')}`;
    return `${JSON.stringify({ ts: new Date(), user: 'api', from: '10.0.0.1:41730', request: 'KV.Txn', key })}\n`;
  };
  return Buffer.alloc(logBytes - 200_000, Array.from({ length: 10_000 }, line).join(''));
}

/** Makes each member log 300 KB, which is more than a pipe holds. */
async function causeLines({ connections }: ProbedCluster): Promise<void> {
  const request = { key: Buffer.alloc(1_000, 'k'), serializable: true };
  const { Range } = services['etcdserverpb.KV'];
  for (let round = 0; round < 10; round++) {
    await Promise.all(connections.flatMap((each) => Array.from({ length: 30 }, () => each.call(Range, request))));
  }
}

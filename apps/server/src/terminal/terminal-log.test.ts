import { hexId } from '@quorate/protocol/conventions';
import { memberIdFromPeerUrls } from '@quorate/snapshot/cluster';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readConfig } from '../config/read-config.ts';
import { createTerminalLog } from './terminal-log.ts';

const cluster = 'a=http://h1:1,b=http://h2:1,c=http://h3:1';
const noQuorum = 'the cluster has no quorum: it takes no writes until more members can be reached';
const idOfB = hexId(memberIdFromPeerUrls(['http://h2:1'], 'etcd-cluster'));

let text: string;
beforeEach(() => {
  text = '';
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => vi.useRealTimers());

async function openLog(...flags: string[]) {
  const words = ['--name=a', `--initial-cluster=${cluster}`, '--initial-advertise-peer-urls=http://h1:1', ...flags];
  const plan = await readConfig({ words, environment: {}, readFile: () => '', versionText: () => '' });
  if (plan.action !== 'serve') throw new Error('not served');
  const write = (part: string) => {
    text += part;
  };
  return createTerminalLog({
    write,
    isColoured: false,
    server: 'quorate',
    tool: 'quoratectl',
    config: plan.config,
  }).named('x.ts');
}

it('greets with the words that tools wait for, and the time', async () => {
  const log = await openLog();
  log.info('ready to serve client requests');
  expect(text).toMatch(/^\d\d:\d\d:\d\d quorate \S+ is ready to serve client requests\n/);
});

it('names the place of the backups', async () => {
  const log = await openLog('--backup-to=/mnt/backups');
  log.info('ready to serve client requests');
  expect(text).toContain('  backups  /mnt/backups\n');
});

it('says once who is missing, and when the quorum is back', async () => {
  const log = await openLog();
  const missing = { members: 3, 'missing-members': ['b', 'c'], 'members-needed': 1 };
  log.warn(noQuorum, missing);
  expect(text).toContain(
    'waiting for other members: a cluster of 3 is ready once 2 of them are running; missing: b, c;',
  );
  log.info('ready to serve client requests');
  text = '';
  log.warn(noQuorum, missing);
  for (const id of [1, 2, 3]) log.warn('waiting for ReadIndex response took too long, retrying', { id });
  log.warn('request stats', { 'time spent': '1s' });
  log.info('raft.node: 1 elected leader 2 at term 3');
  expect(text.split('\n')).toEqual([
    expect.stringContaining('warning: The cluster has no quorum, so it takes no writes. Missing: b, c.'),
    '  It goes on as soon as one of them is back.',
    expect.stringContaining('the cluster has a quorum again'),
    '',
  ]);
});

it('reports slow requests once a minute', async () => {
  const log = await openLog();
  for (const spent of ['1s', '2s'])
    log.warn('request stats', { 'time spent': spent, 'response type': '/KV/Range', 'request content': 'key:"a"' });
  expect(text).toMatch(/^\S+ warning: A request took 1s: \/KV\/Range key:"a"\n$/);
});

it('names a member that does not respond, but not because this one stops', async () => {
  const log = await openLog();
  const inactive = ['peer became inactive (message send to peer failed)', { 'peer-id': idOfB, error: 'gone' }] as const;
  log.warn(...inactive);
  vi.advanceTimersByTime(2_000);
  expect(text).toContain('warning: Member b is not responding: gone.');
  log.info('peer became active', { 'peer-id': idOfB });
  expect(text).toContain('member b is responding again');
  log.warn(...inactive);
  log.info('received signal; shutting down', { signal: 'interrupt' });
  text = '';
  log.warn(inactive[0], { ...inactive[1], error: 'closed' });
  vi.advanceTimersByTime(2_000);
  expect(text).toBe('');
});

it('does not mention a member that is back at once', async () => {
  const log = await openLog();
  log.warn('peer became inactive (message send to peer failed)', { 'peer-id': idOfB, error: 'gone' });
  log.info('peer became active', { 'peer-id': idOfB });
  vi.advanceTimersByTime(2_000);
  expect(text).toBe('');
});

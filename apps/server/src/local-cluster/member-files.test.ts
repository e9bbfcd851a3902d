import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { freePorts } from '../embed/free-ports.ts';
import { openMemberFiles } from './member-files.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-members-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

it('a folder keeps the members with their addresses, and no other number of them', async () => {
  const data = join(folder, 'a: #b');
  const [port] = await freePorts([0]);
  const first = await openMemberFiles(data, 2, port);
  expect(first.isTemporary).toBe(false);
  expect(first.members.map(({ name }) => name)).toEqual(['member1', 'member2']);
  expect(new Set(first.members.map(({ clientUrl }) => clientUrl)).size).toBe(2);
  expect(first.members[0]?.logPath).toBe(join(data, 'member1.log'));
  expect(await openMemberFiles(data, 2)).toEqual(first);
  await expect(openMemberFiles(data, 3)).rejects.toThrow('has a cluster of 2: add --members=2');
});

it('a new cluster takes the ports from the first one on', async () => {
  const [first = 0] = await freePorts([0]);
  const data = join(folder, 'cluster');
  const { members, portProblem } = await openMemberFiles(data, 1, first);
  expect([members[0]?.clientUrl, portProblem]).toEqual([`http://127.0.0.1:${first}`, undefined]);
  expect((await openMemberFiles(data, 1, first)).portProblem).toBeUndefined();
  expect((await openMemberFiles(data, 1, first - 1)).portProblem).toBe(`the cluster in ${data} keeps its ports`);
});

it.each(['client', 'peer'])(
  'a cluster whose %s port is in use is refused, and its folder is left alone',
  async (kind) => {
    const [first] = await freePorts([0]);
    await openMemberFiles(folder, 2, first);
    const text = readFileSync(join(folder, 'member2.yml'), 'utf8');
    const port = Number(new RegExp(`listen-${kind}-urls: .*:(\\d+)`).exec(text)?.[1]);
    await using other = createServer().listen(port, '127.0.0.1');
    await once(other, 'listening');
    const opening = openMemberFiles(folder, 2, first, new Map([['log-level', 'debug']]));
    await expect(opening).rejects.toThrow(`port ${port} of member2 is in use`);
    expect(readdirSync(folder).sort()).toEqual(['member1.yml', 'member2.yml']);
  },
);

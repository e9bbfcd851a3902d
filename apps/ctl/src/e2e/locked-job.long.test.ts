// What `lock` does beyond etcdctl's. The generated cases have what both do.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MemberProcess } from './harness.ts';
import { runTool, ToolProcess } from './run-tool.ts';
import { ourProgram } from './tool-names.ts';

const lost = 'Error: the lock was lost while the command ran\n';

let member: MemberProcess;

beforeAll(async () => {
  member = await MemberProcess.single({ kind: 'etcd' });
});

afterAll(() => member[Symbol.asyncDispose]());

const options = () => ({ env: { ETCDCTL_ENDPOINTS: member.endpoint, CTL: ourProgram('etcdctl') } });

/** A script whose work is done by its child. */
function startJob(...lock: readonly string[]): ToolProcess {
  const child = 'trap "echo stopped; exit" TERM; printenv ETCD_LOCK_KEY; for i in $(seq 600); do sleep 0.1; done 2>&-';
  return new ToolProcess(
    'ours',
    'etcdctl',
    ['lock', ...lock, '--', 'sh', '-c', 'sh -c "$0"; echo next', child],
    options(),
  );
}

it.each([
  ['its key is deleted', (key: string) => ['del', key]],
  ['its lease is revoked', (key: string) => ['lease', 'revoke', key.slice('L/'.length)]],
])('stops the whole job, says so and fails if %s', async (_, words) => {
  await using job = startJob('L');
  await job.printed(/\n/);
  const key = job.stdout.trim();
  await runTool('etcd', 'etcdctl', words(key), options());
  expect(await job.ended()).toMatchObject({ code: 1, stderr: lost });
  expect(job.stdout).toBe(`${key}\nstopped\n`);
});

it('fails if the lock is lost at the very end of a command that succeeds', async () => {
  const words = ['lock', 'L', '--', 'sh', '-c', 'trap "" TERM; exec "$CTL" del "$ETCD_LOCK_KEY"'];
  expect(await runTool('ours', 'etcdctl', words, options())).toMatchObject({ code: 1, stderr: lost });
});

it('passes an interrupt on to its command', async () => {
  const words = ['lock', 'L', '--', 'sh', '-c', 'echo ready; exec sleep 100'];
  const result = await runTool('ours', 'etcdctl', words, { ...options(), interruptWhen: /ready/ });
  expect(result).toMatchObject({ code: 255, stderr: 'Error: signal: terminated\n' });
});

it('stops the job if the cluster cannot be reached for as long as the lease lasts', async () => {
  await using job = startJob('silent', '--ttl=4');
  await job.printed(/\n/);
  member.signal('SIGSTOP');
  const result = await job.ended().finally(() => member.signal('SIGCONT'));
  expect(result).toMatchObject({ code: 1, stderr: lost });
  expect(job.stdout).toMatch(/\nstopped\n$/);
});

import assert from 'node:assert/strict';
import type { Target } from './gateway.ts';
import type { World } from './world.ts';

/** What `quoratectl doctor` says, in one line. Fails on etcd, which has no such command. */
export async function doctor(world: World, targets: readonly Target[]): Promise<string> {
  assert.equal(world.kind, 'quorate', 'etcdctl has no doctor');
  const endpoints = `--endpoints=${targets.map(({ endpoint }) => endpoint)}`;
  const { stdout } = await world.run([world.program('etcdctl'), 'doctor', endpoints]);
  return stdout.replace(/\s+/g, ' ');
}

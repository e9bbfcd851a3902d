import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readConfig } from '@quorate/server/parts';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { inRepository } from './programs/repository.ts';

interface Service {
  readonly command: readonly string[];
  readonly build?: { readonly context: string; readonly dockerfile: string };
}

it('the patch for kubeadm names a backup folder that has the same path on the host, where quoratectl asks for it', () => {
  const { spec } = parse(readFileSync(inRepository('deploy/kubeadm/etcd+strategic.yaml'), 'utf8'));
  const { path } = spec.volumes[0].hostPath;
  expect(spec.containers[0]).toMatchObject({
    env: [{ name: 'ETCD_BACKUP_TO', value: path }],
    volumeMounts: [{ mountPath: path }],
  });
});

it.each([
  ['cluster.yaml', ['db1', 'db2', 'db3']],
  ['member.yaml', ['quorate']],
])('the members of deploy/compose/%s take their flags', async (file, names) => {
  const folder = inRepository('deploy/compose');
  const { services }: { services: Record<string, Service> } = parse(readFileSync(join(folder, file), 'utf8'), {
    merge: true,
  });
  expect(Object.keys(services)).toEqual(names);
  for (const { command, build } of Object.values(services)) {
    const plan = await readConfig({ words: command, environment: {}, readFile: () => '', versionText: () => '' });
    expect(plan).toMatchObject({ action: 'serve' });
    if (build) expect(existsSync(join(folder, build.context, build.dockerfile))).toBe(true);
  }
});

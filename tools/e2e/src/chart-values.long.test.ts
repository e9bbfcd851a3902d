import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readConfig } from '@quorate/server/parts';
import { afterAll, describe, expect, it } from 'vitest';
import { renderIn } from './deploy/api-server.ts';
import { findHelm, parseManifests, problemsOf, render } from './deploy/manifests.ts';
import { find } from './deploy/pod.ts';

const helm = findHelm();
const folder = mkdtempSync(join(tmpdir(), 'quorate-chart-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe(`the chart${helm ? '' : ' (SKIPPED: no helm)'}`, () => {
  it('passes flags on as they stand in a file of values', () => {
    if (!helm) return;
    const file = join(folder, 'values.yaml');
    const flags = [
      'quota-backend-bytes: 8589934592',
      'auto-defrag-ratio: 0.5',
      'pre-vote: false',
      'cors: [a, b]',
      `log-rotation-config-json: '{"maxsize": 100}'`,
    ];
    writeFileSync(file, `flags:\n${flags.map((line) => `  ${line}\n`).join('')}image: { tag: 20260102 }\n`);
    const manifests = parseManifests(render(helm, [], ['--values', file]));
    const [container] = find(manifests, 'StatefulSet', 'quorate').spec.template.spec.containers;
    expect(container.image).toMatch(/:20260102$/);
    expect(container.args).toEqual(
      expect.arrayContaining([
        '--quota-backend-bytes=8589934592',
        '--auto-defrag-ratio=0.5',
        '--pre-vote=false',
        '--cors=a,b',
        '--log-rotation-config-json={"maxsize": 100}',
      ]),
    );
  });

  it('backs up continuously, with credentials and a key from secrets', async () => {
    if (!helm) return;
    const place = ['to=s3://backups/production', 'credentialsSecret=s3', 'keySecret=backup-key'];
    const manifests = parseManifests(
      render(helm, [...place.map((each) => `continuousBackup.${each}`), 'serviceAccountName=writer']),
    );
    const set = find(manifests, 'StatefulSet', 'quorate');
    expect(await problemsOf(set)).toEqual([]);
    const { containers, volumes, serviceAccountName } = set.spec.template.spec;
    const [{ args, envFrom, volumeMounts }] = containers;
    expect(serviceAccountName).toBe('writer');
    expect(envFrom).toContainEqual({ secretRef: { name: 's3' } });
    expect(volumes).toContainEqual({
      name: 'backup-key',
      secret: expect.objectContaining({ secretName: 'backup-key' }),
    });
    const { mountPath } = volumeMounts.find(({ name }: { name: string }) => name === 'backup-key');
    const flags = args.filter((each: string) => each.startsWith('--backup'));
    expect(flags).toContain(`--backup-key-file=${mountPath}/key`);
    // The server must understand them all.
    const words = flags.filter((each: string) => !each.startsWith('--backup-key-file'));
    const plan = await readConfig({ words, environment: {}, readFile: () => '', versionText: () => '' });
    expect(plan).toMatchObject({ config: { backup: { to: 's3://backups/production', keepMs: 720 * 3_600_000 } } });
  });

  it('backs up continuously to a volume', () => {
    if (!helm) return;
    const values = ['continuousBackup.to=/mnt/backups', 'continuousBackup.existingClaim=shared'];
    const set = find(parseManifests(render(helm, values)), 'StatefulSet', 'quorate');
    const { containers, volumes } = set.spec.template.spec;
    expect(containers[0].volumeMounts).toContainEqual({ name: 'continuous-backup', mountPath: '/mnt/backups' });
    expect(volumes).toContainEqual({ name: 'continuous-backup', persistentVolumeClaim: { claimName: 'shared' } });
  });

  it.each([
    ['continuousBackup.to=backups', 'continuousBackup/to'],
    ['replicas=5', "additional properties 'replicas' not allowed"],
    ['tls.mode=certmanager', "value must be one of 'generated', 'certManager', 'secrets', 'none'"],
    ['restore.existingClaim=old', '/restore/file'],
  ])('refuses %s', (value, reason) => {
    if (!helm) return;
    expect(() => render(helm, [value])).toThrow(reason);
  });

  it.each(['a'.repeat(37), 'a'.repeat(38), 'a'.repeat(44), 'a'.repeat(53), '123', '1e3', 'true', 'my.db'])(
    'makes valid objects for a new release called %s',
    async (release) => {
      if (!helm) return;
      const manifests = await renderIn([], helm, release);
      expect((await Promise.all(manifests.map(problemsOf))).flatMap((found) => found ?? [])).toEqual([]);
      for (const { kind, metadata } of manifests) {
        expect(metadata.name).toMatch(/^[a-z]([a-z\d-]*[a-z\d])?$/);
        expect(metadata.name.length, kind).toBeLessThanOrEqual(['StatefulSet', 'CronJob'].includes(kind) ? 52 : 63);
      }
      const set = find(manifests, 'StatefulSet');
      expect(set.spec.selector.matchLabels['app.kubernetes.io/instance']).toBe(release);
      // Another name would leave the volumes of an installed release behind.
      if (/^[a-z]{1,44}$/.test(release)) expect(set.metadata.name).toBe(`${release}-quorate`);
    },
  );

  it.each([
    [['statefulsets/1db-quorate'], '1db-quorate'],
    [['persistentvolumeclaims/data-1db-quorate-0'], '1db-quorate'],
    [['statefulsets/q1db-quorate-6a8b225b', 'persistentvolumeclaims/data-1db-quorate-0'], 'q1db-quorate-6a8b225b'],
  ])('keeps the names of a release that starts with a digit and has %s', async (objects, name) => {
    if (!helm) return;
    const manifests = await renderIn(objects, helm, '1db');
    expect(find(manifests, 'StatefulSet').metadata.name).toBe(name);
    expect(find(manifests, 'CronJob').metadata.name).toBe(`${name}-backup`);
    expect(manifests.filter(({ metadata }) => !metadata.name.startsWith(name))).toEqual([]);
  });

  it('asks for the name of such a release if it cannot see the cluster', () => {
    if (!helm) return;
    expect(() => render(helm, [], [], '1db')).toThrow(/fullnameOverride.* 1db-quorate or q1db-quorate-6a8b225b/);
    const manifests = parseManifests(render(helm, ['fullnameOverride=1db-quorate'], [], '1db'));
    expect(find(manifests, 'StatefulSet').metadata.name).toBe('1db-quorate');
  });

  it('binds the claim of its snapshots at once, by a job that an upgrade replaces, and ends stuck jobs', () => {
    if (!helm) return;
    const manifests = parseManifests(render(helm, []));
    const job = find(manifests, 'Job');
    const claimName = find(manifests, 'PersistentVolumeClaim').metadata.name;
    expect(job.spec.template.spec.volumes).toEqual([{ name: 'backup', persistentVolumeClaim: { claimName } }]);
    expect(find(parseManifests(render(helm, ['image.tag=next'])), 'Job').metadata.name).not.toBe(job.metadata.name);
    expect(find(manifests, 'CronJob').spec.jobTemplate.spec.activeDeadlineSeconds).toBe(3600);
  });

  it('never replaces the authority that it has generated', () => {
    if (!helm) return;
    const text = render(helm, []);
    expect(text).toContain('Rendered without access to the cluster');
    for (const name of ['quorate-member-tls', 'quorate-client-tls']) {
      expect(find(parseManifests(text), 'Secret', name).immutable).toBe(true);
    }
  });
});

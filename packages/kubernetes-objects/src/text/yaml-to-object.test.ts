import { expect, it } from 'vitest';
import { withMark } from '../stored/stored-form.ts';
import { openObject } from '../stored/stored-object.ts';
import { recordedObject } from '../testdata/recorded-objects.ts';
import { bytesField, joinBytes, varintField } from '../wire/write-field.ts';
import { objectToYaml } from './object-to-yaml.ts';
import { yamlToObject } from './yaml-to-object.ts';

const deployment = recordedObject('Deployment');
const yaml = objectToYaml(deployment) ?? '';

/** The message for a change to the Deployment, or the lines that differ afterwards. */
function edited(from: string | RegExp, to: string, value = deployment): string {
  const text = objectToYaml(value) ?? '';
  const changed = text.replace(from, to);
  expect(changed).not.toBe(text);
  try {
    const lines = new Set(text.split('\n'));
    const after = objectToYaml(yamlToObject(changed, value)) ?? '';
    return after
      .split('\n')
      .filter((line) => !lines.has(line))
      .map((line) => line.trim())
      .join('; ');
  } catch (error) {
    return (error as Error).message;
  }
}

it('an edited object has what was written', () => {
  expect(edited('replicas: 3', 'replicas: 0')).toBe('replicas: 0');
  expect(edited('maxSurge: 25%', 'maxSurge: 2')).toBe('maxSurge: 2');
  expect(edited('resources: {}', 'resources: { limits: { cpu: 2, memory: 1Gi } }')).toBe(
    'resources:; limits:; cpu: "2"; memory: 1Gi',
  );
  const container = '- image: shop/new:1\n        name: new\n        stdin: true\n      ';
  expect(edited(/(?=- image: shop.sidecar)/, container)).toBe('- image: shop/new:1; name: new; stdin: true');
});

it('what was not edited keeps its bytes, also what is hidden or unknown', () => {
  const after = yamlToObject(yaml.replace('replicas: 3', 'replicas: 7'), deployment);
  expect(after.length).toBe(deployment.length);
  expect(Array.from(after).filter((byte, at) => byte !== deployment[at])).toEqual([7]);
  expect(Buffer.from(after).includes('kube-controller-manager')).toBe(true);
  expect(yamlToObject(yaml, deployment)).toEqual(deployment);
});

it('a mistake is reported with its line and field', () => {
  const line = (text: string): number => yaml.split('\n').findIndex((each) => each.includes(text)) + 1;
  expect(edited('replicas: 3', 'replicas: three')).toBe(
    `line ${line('replicas: 3')}: spec.replicas must be a whole number`,
  );
  expect(edited('replicas: 3', 'replica: 3')).toBe(
    `line ${line('replicas: 3')}: spec.replica is not a field that spec can have`,
  );
  expect(edited('image: shop/sidecar:7', 'image: 7')).toBe(
    `line ${line('shop/sidecar')}: spec.template.spec.containers[1].image must be text: write "7"`,
  );
  expect(edited('kind: Deployment', 'kind: Job')).toBe(
    'line 2: kind must stay Deployment, because the key depends on it',
  );
  expect(edited(/ {2}uid: .*\n/, '')).toMatch(/^line 3: metadata.uid must stay .*, because other objects refer to it$/);
  expect(edited('replicas: 3', 'replicas: 3\n  replicas: 4')).toMatch(/^line \d+: replicas is there twice$/);
  expect(edited('host: shop.example', 'host: *.example', recordedObject('Ingress'))).toMatch(
    /^line \d+: write "\*\.example", with quotes$/,
  );
  expect(edited('metadata:', 'metadata')).toMatch(/^line \d+: /);
  expect(edited(/.*/s, '- 1')).toBe('line 1: this must be a Kubernetes object');
});

it('values of other types are checked too', () => {
  const secret = recordedObject('Secret');
  expect(edited('user: YWRtaW4=', 'user: "admin!"', secret)).toMatch(/^line \d+: data\.user must be base64$/);
  expect(edited('user: YWRtaW4=', 'user: cm9vdA==', secret)).toBe('user: cm9vdA==');
  const lease = recordedObject('Lease');
  expect(edited('14:02:03.123456Z', '15:02:03.5Z', lease)).toBe('renewTime: "2027-01-05T15:02:03.500000Z"');
  expect(edited(/renewTime: .*/, 'renewTime: today', lease)).toMatch(/must be a time such as/);
  const quota = recordedObject('ResourceQuota');
  expect(edited('pods: "100"', 'pods: many', quota)).toMatch(/spec\.hard\.pods must be a quantity/);
});

it('unknown fields are counted, and stay', () => {
  const { envelope, message } = openObject(recordedObject('ConfigMap'));
  const future = varintField(90, 5);
  const type = envelope.slice(0, 1).map(({ encoded }) => encoded);
  const value = withMark(joinBytes([...type, bytesField(2, joinBytes([message, future]))]));
  const text = objectToYaml(value) ?? '';
  expect(text).toMatch(/^# Fields that are unknown here, and so not shown, but kept: 1\napiVersion: v1\n/);
  const after = yamlToObject(text.replace('mode: fast', 'mode: slow'), value);
  expect(after.subarray(-future.length)).toEqual(future);
});

it('of an unknown kind, only the metadata is shown', () => {
  const value = Uint8Array.from(recordedObject('ConfigMap'));
  value[value.indexOf(0x43)] = 0x4b;
  expect(objectToYaml(value)).toMatch(/^# Fields .*: 2\napiVersion: v1\nkind: KonfigMap\nmetadata:\n/);
  expect(edited('note: "yes"', 'note: "no"', value)).toBe('note: "no"');
});

it('scalars mean what they mean to kubectl', () => {
  const volumes = 'volumes: [{ name: a, secret: { defaultMode: 0400, optional: yes } }]\n      dnsPolicy:';
  expect(edited('dnsPolicy:', volumes)).toContain('defaultMode: 256; optional: true');
  expect(edited('image: shop/sidecar:7', 'image: 0400')).toMatch(/must be text: write "0400"$/);
  expect(edited('image: shop/sidecar:7', 'image: !!str 0400')).toBe('- image: "0400"');
  expect(edited('resources: {}', 'resources: { <<: { limits: { cpu: 1e3 } } }')).toContain('cpu: "1000"');
});

it.each([
  ['ResourceQuota', /pods: .*/, 'pods: "1e99999999999999999999"', 'must be a quantity with an exponent'],
  ['ResourceQuota', /pods: .*/, 'pods: "1e-2000000000"', 'must be a quantity with an exponent'],
  ['ResourceQuota', /pods: .*/, 'pods: .inf', 'write ".inf", with quotes'],
  ['ResourceQuota', 'pods:', '1.10:', 'write "1.10", with quotes'],
  ['Lease', '01-05T14', '02-30T14', 'must be a time'],
  ['Lease', /T14:02:03.\d+/, 'T24:00:00', 'must be a time'],
  ['Lease', /renewTime: .*/, 'renewTime: 9999-12-31T23:00:00-02:00', 'must be a time'],
  ['Secret', 'user: YWRtaW4=', 'user: secret', 'must be base64'],
  ['Secret', 'user: YWRtaW4=', 'user: !!binary YWRtaW4=', 'Unresolved tag'],
  ['ConfigMap', 'mode: fast', 'mode: "\\ud800"', 'half of a surrogate pair'],
  ['ConfigMap', 'mode: fast', 'mode: {{ .mode }}', 'a name must be text'],
  ['Deployment', 'replicas: 3', 'replicas: 2147483648', 'must be a whole number from -2147483648 to 2147483647'],
  ['Deployment', 'maxSurge: 25%', 'maxSurge: 2147483648', 'to 2147483647 or text'],
  ['Deployment', /generation: \d+/, 'generation: 9223372036854775808', 'to 9223372036854775807'],
  ['DaemonSet', /(?<=template.generation: ).*/, 'first', 'must be a whole number, in quotes'],
  ['APIService', 'port: 443', 'port: https', 'spec.service.port must be a whole number'],
])('a %s is not stored if %s becomes `%s`', (kind, from, to, problem) => {
  expect(edited(from, to, recordedObject(kind))).toContain(problem);
});

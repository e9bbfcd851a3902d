import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { EtcdClient } from '@quorate/client';
import { ObjectYamlError, objectToYaml, yamlToObject } from '@quorate/kubernetes-objects/yaml';
import type { ControlPlane } from './control-plane.ts';

/** Unquoted scalars that versions of YAML read differently. */
const scalars =
  'yes,N,oFF,Off,~,0400,0o17,08,-0x1F,0b11,1_000,1e3,.5,3.0,1:30,2027-02-30,2027-01-05T14:02:00Z,1e999,{on: 1}';

/** The key of each object below `/registry/`, by its name for kubectl. */
const keys = {
  'thing/custom': 'example.com/things/shop/custom',
  'deployment/checkout': 'deployments/shop/checkout',
  'daemonset/agent': 'daemonsets/shop/agent',
  'resourcequota/edited': 'resourcequotas/shop/edited',
  'lease/leader': 'leases/shop/leader',
  'secret/edited': 'secrets/shop/edited',
  'apiservice/v1.metrics.example.com': 'apiregistration.k8s.io/apiservices/v1.metrics.example.com',
};

type Edit = readonly [object: keyof typeof keys, from: string | RegExp, to: string, field: string];

/** Edits that kubectl accepts. The API server must read the same from the store. */
const accepted: readonly Edit[] = [
  ['thing/custom', /^spec:/m, `spec:\n  all: [${scalars.replaceAll(',', ', ')}]`, '.spec.all'],
  ['deployment/checkout', /^spec:/m, 'spec:\n  paused: yes', '.spec.paused'],
  ['deployment/checkout', /revisionHistoryLimit: \d+/, 'revisionHistoryLimit: 0400', '.spec.revisionHistoryLimit'],
  ['resourcequota/edited', /pods: .*/, 'pods: 1e3', '.spec.hard'],
  ['lease/leader', /renewTime: .*/, 'renewTime: 2028-02-29T00:30:00.000001+01:00', '.spec.renewTime'],
  ['apiservice/v1.metrics.example.com', 'port: 443', 'port: 0x1bc', '.spec.service.port'],
];

/** Edits that kubectl refuses, and so must we. */
const refused: readonly Edit[] = [
  ['resourcequota/edited', /pods: .*/, 'pods: "1e99999999999999999999"', ''],
  ['lease/leader', /renewTime: .*/, 'renewTime: 2027-02-30T00:00:00.000000Z', ''],
  ['lease/leader', /holderIdentity: .*/, 'holderIdentity: no', ''],
  ['secret/edited', /user: .*/, 'user: secret', ''],
  ['deployment/checkout', /maxSurge: .*/, 'maxSurge: 2147483648', ''],
  ['daemonset/agent', /(?<=template.generation: ).*/, 'first', ''],
  ['apiservice/v1.metrics.example.com', /port: \d+/, 'port: https', ''],
  // Where mutating admission policies are on, it has labels already.
  ['thing/custom', /(labels:\n(?: {4}.*\n)+ {2})?name: custom$/m, 'labels: { ready: yes }\n  name: custom', ''],
  ['thing/custom', /^spec:/m, 'spec:\n  most: .inf', ''],
];

/** Makes edits with kubectl and in the store, and compares what the API server makes of them. */
export async function compareEdits(plane: ControlPlane, client: EtcdClient, work: string): Promise<void> {
  const kubectl = (...words: readonly string[]) => plane.kubectl('--namespace=shop', ...words);
  await kubectl('create', 'quota', 'edited', '--hard=pods=100');
  await kubectl('create', 'secret', 'generic', 'edited', '--from-literal=user=admin');
  let conflicts = 0;
  for (const edit of [...accepted, ...refused]) {
    const [object, from, to, field] = edit;
    const key = `/registry/${keys[object]}`;
    const { value } = (await client.kv.get(key)) ?? assert.fail(`${key} exists`);
    const yaml = objectToYaml(value)?.replace(from, to) ?? '';
    assert.ok(yaml.includes(to), `${object} has ${from}`);
    const file = join(work, 'edited.yaml');
    writeFileSync(file, yaml);
    const output = `--output=jsonpath={${field}}`;
    // A controller may write the object between kubectl's read and its request.
    const tried = (): Promise<string> =>
      kubectl('replace', `--filename=${file}`, '--dry-run=server', ...(field === '' ? [] : [output])).catch((error) =>
        String(error).includes('(Conflict)') && conflicts++ < 20 ? tried() : Promise.reject(error),
      );
    if (refused.includes(edit)) {
      await assert.rejects(tried(), to);
      assert.throws(() => yamlToObject(yaml, value), ObjectYamlError, to);
      continue;
    }
    const expected = await tried();
    await client.kv.put(key, yamlToObject(yaml, value));
    assert.equal(await kubectl('get', object, output), expected, to);
  }
}

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inRepository } from '../../programs/repository.ts';

/** How members are deployed. All of these have mutual TLS between the members. etcd gets no flag of ours. */
export interface Setup {
  /** Completes the name of a scenario. */
  readonly label: string;
  /** Whether the parent of each data directory is a mount point. */
  readonly hasVolumes: boolean;
  /** Whether the cluster has the version of etcd 3.5, and must keep it without being told. */
  readonly isHeld?: boolean;
  /** `folder` is shared by all members. */
  flags(folder: string): { readonly ours: readonly string[]; readonly common: readonly string[] };
}

export const chart: Setup = {
  label: 'with the flags of the chart',
  hasVolumes: true,
  flags(folder) {
    const template = readFileSync(inRepository('deploy/helm/quorate/templates/cluster.yaml'), 'utf8');
    const switches = template.match(/(?<=^ +- )--(auto|trust)-[a-z-]+$/gm) ?? [];
    assert.ok(switches.length > 0, 'the chart sets its flags in another way');
    return { ours: [...switches, `--backup-to=${folder}`], common: ['--peer-skip-client-san-verification'] };
  },
};

export const kubeadm: Setup = {
  label: 'with the kubeadm patch and a forgotten --update-peer-urls',
  hasVolumes: false,
  flags: (folder) => ({
    ours: [`--backup-to=${folder}`, '--memory-limit=2GiB', '--update-peer-urls'],
    common: ['--feature-gates=InitialCorruptCheck=true'],
  }),
};

/** As after a switch from etcd 3.5, by default without any option of ours. */
export function held(setup?: Setup): Setup {
  const plain = { hasVolumes: false, flags: () => ({ ours: [], common: [] }) };
  return { ...(setup ?? plain), label: 'while 3.5 is held', isHeld: true };
}

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { ServerKind } from '@quorate/e2e';
import { type EtcdRelease, realEtcdProgram } from '@quorate/real-etcd';

/** A server, and the tool with which its operator restores a snapshot. */
export interface Program {
  readonly kind: ServerKind;
  readonly name: string;
  /** The cluster version of etcd that it stands for. */
  readonly minor: string;
  /** Whether its `member update` forgets that a member is a learner. */
  readonly mislistsLearners?: boolean;
  /** What it adds to the index at the end of a simple token, compared with etcd since 3.5.3. */
  readonly tokenOffset: number;
  readonly server: string;
  readonly tool: string;
}

const known = new Map<EtcdRelease, Program>();

/** Returns the same object for the same release. Throws if the release is missing. */
export function etcdProgram(release: EtcdRelease): Program {
  const toolRelease = release === '3.5.1' ? '3.5.16' : release === '3.6' ? '3.7' : release;
  const program = known.get(release) ?? {
    kind: 'etcd',
    name: `etcd ${release}`,
    minor: release.slice(0, 3),
    mislistsLearners: release < '3.6',
    tokenOffset: release === '3.4' || release === '3.5.1' ? 1 : 0,
    server: realEtcdProgram('etcd', release),
    tool: realEtcdProgram(release === '3.4' ? 'etcdctl' : 'etcdutl', toolRelease),
  };
  known.set(release, program);
  return program;
}

/** `quoratectl` must be in the same folder as the server. */
export function quorateProgram(server: string): Program {
  return { kind: 'quorate', name: 'Quorate', minor: '3.7', tokenOffset: 0, server, tool: `${server}ctl` };
}

/** Resolves with the tool's output. Rejects with an error that has `stdout` if its exit status is not 0. */
export async function runTool({ tool }: Program, args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(tool, args, { env: { PATH: process.env.PATH } })).stdout;
}

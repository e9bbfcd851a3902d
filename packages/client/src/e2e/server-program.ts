import { fileURLToPath } from 'node:url';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';

/** The servers that the tests can run against. `quorate-proxy` is our server behind our gRPC proxy. */
export type ServerKind = 'etcd' | 'etcd-3.4' | 'quorate' | 'quorate-proxy';

const serverKinds: readonly ServerKind[] = ['etcd', 'etcd-3.4', 'quorate', 'quorate-proxy'];

const releases = { etcd: '3.5', 'etcd-3.4': '3.4' } as const;

const repository = new URL('../../../../', import.meta.url);

/**
 * The servers to test: a comma-separated list in `QUORATE_CLIENT_SERVERS` of `etcd` (3.5), `etcd-3.4`, `quorate` and
 * `quorate-proxy`. Defaults to all that are available.
 *
 * @param withOldest whether that includes etcd 3.4
 */
export function serversUnderTest(withOldest = process.env.QUORATE_CASES === 'many'): readonly ServerKind[] {
  const wanted = process.env.QUORATE_CLIENT_SERVERS;
  if (wanted !== undefined) return wanted.split(',').map(toServerKind);
  return serverKinds
    .filter((kind) => withOldest || kind !== 'etcd-3.4')
    .filter((kind) => isQuorate(kind) || 'path' in findRealEtcd('etcd', releases[kind]));
}

/** The path of the program that starts a server. */
export function serverProgram(kind: ServerKind): string {
  if (isQuorate(kind)) return fileURLToPath(new URL('bin/quorate', repository));
  return realEtcdProgram('etcd', releases[kind]);
}

/** Whether the members are ours. They support some features that etcd's do not. */
export function isQuorate(kind: ServerKind): kind is 'quorate' | 'quorate-proxy' {
  return kind === 'quorate' || kind === 'quorate-proxy';
}

function toServerKind(name: string): ServerKind {
  const kind = serverKinds.find((known) => known === name);
  if (kind !== undefined) return kind;
  throw new Error(`QUORATE_CLIENT_SERVERS names ${name}; there are ${serverKinds.join(', ')}`);
}

import type { OpenPoint } from '@quorate/backup';
import type { EtcdClient } from '@quorate/client';
import { AuthRole, AuthUser, LeaseRecord } from '@quorate/protocol';
import { hex16 } from '@quorate/protocol/conventions';
import { visibleKey } from '../../text/visible-key.ts';
import { authRevisionOf } from './watch-source.ts';

/** Users, roles and leases, each with a text that is equal if they are. */
export type State = ReadonlyMap<string, string>;

const passwords = 'the revision of users, roles and passwords';
const accesses = ['read', 'write', 'readwrite'];

export async function stateOfCluster(client: EtcdClient): Promise<State> {
  const { auth, leases } = client;
  const state = new Map<string, string>();
  const authRevision = await authRevisionOf(client);
  if (authRevision > 0) state.set(passwords, `${authRevision}`);
  for (const name of await auth.users.list())
    state.set(`the user ${visibleKey(name)}`, listed(await auth.users.get(name)));
  for (const name of await auth.roles.list()) {
    // etcd shows the role root with all keys, whatever is stored.
    const permissions = name === 'root' ? [] : await auth.roles.get(name);
    const texts = permissions.map(({ access, range }) => permissionText(access, range.key, range.rangeEnd));
    state.set(`the role ${visibleKey(name)}`, listed(texts));
  }
  for (const id of await leases.list()) state.set(`the lease ${hex16(id)}`, '');
  return state;
}

export function stateOfBackup({ store: { backend } }: OpenPoint): State {
  const state = new Map<string, string>();
  const revision = backend.get('auth', Buffer.from('authRevision'));
  const isEnabled = backend.get('auth', Buffer.from('authEnabled'))?.[0] === 1;
  state.set(passwords, `${2 * Number((revision && Buffer.from(revision).readBigUInt64BE()) || 1) + Number(isEnabled)}`);
  backend.bucket('authUsers').forEach((key, value = new Uint8Array(0)) => {
    state.set(`the user ${visibleKey(key)}`, listed(AuthUser.decode(value).roles));
  });
  backend.bucket('authRoles').forEach((key, value = new Uint8Array(0)) => {
    const permissions = Buffer.from(key).toString() === 'root' ? [] : AuthRole.decode(value).keyPermission;
    const texts = permissions.map((each) => permissionText(accesses[each.permType], each.key, each.rangeEnd));
    state.set(`the role ${visibleKey(key)}`, listed(texts));
  });
  backend.bucket('lease').forEach((_, value = new Uint8Array(0)) => {
    state.set(`the lease ${hex16(LeaseRecord.decode(value).id)}`, '');
  });
  return state;
}

/** What is different in a backup although it was the same in the cluster before and after the backup was made. */
export function stateDifferences(backup: State, before: State, after: State): readonly string[] {
  return [...new Set([...before.keys(), ...backup.keys()])]
    .filter((name) => before.get(name) === after.get(name) && before.get(name) !== backup.get(name))
    .filter((name) => name !== passwords || before.has(name))
    .sort((a, b) => Number(a === passwords) - Number(b === passwords))
    .map(
      (name) =>
        `${name} ${!backup.has(name) ? 'is missing' : before.has(name) ? 'is not the same' : 'is only in the backup'}`,
    );
}

function permissionText(access: string | undefined, ...range: readonly Uint8Array[]): string {
  return [access, ...range.map((bytes) => Buffer.from(bytes).toString('hex'))].join(' ');
}

function listed(texts: readonly string[]): string {
  return JSON.stringify(texts.toSorted());
}

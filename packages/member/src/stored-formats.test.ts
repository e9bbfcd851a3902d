import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { unpackDirectory } from './testdata/stored-formats/packed-directory.ts';
import type { StoredCluster } from './testdata/stored-formats/stored-cluster.ts';
import { TestCluster, type TestMember } from './testdata/test-cluster.ts';

const folder = join(import.meta.dirname, 'testdata/stored-formats');
/**
 * Every file but the scripts belongs to a recording. One that is incomplete or misnamed fails for its missing files.
 */
const names = readdirSync(folder)
  .filter((file) => !file.endsWith('.ts'))
  .map((file) => file.replace(/(\.json|-m[1-3]\.br)$/, ''));
/** Named after the format, and after the commit too if that is not the format's first. */
const formats = [...new Set(names)];

/** Everything that a member has stored, in the form of the recorded file. */
async function storedBy(
  { member }: TestMember,
  cluster: TestCluster,
  { commit, revision }: Pick<StoredCluster, 'commit' | 'revision'>,
): Promise<Omit<StoredCluster, 'members'>> {
  const { store, lessor, auth, alarms } = member.state;
  const { hash, compactRevision } = await cluster.finish(store.hashKv(revision));
  const leases = (await cluster.finish(lessor.leases())).toSorted();
  const userNames = auth.apply({ kind: 'authUserList', request: {} }, 0) as { users: string[] };
  const roleNames = auth.apply({ kind: 'authRoleList', request: {} }, 0) as { roles: string[] };
  const rolesOf = (name: string) => auth.apply({ kind: 'authUserGet', request: { name } }, 0) as { roles: string[] };
  const permissionOf = (role: string) => {
    const { perm } = auth.apply({ kind: 'authRoleGet', request: { role } }, 0) as {
      perm: { permType: number; key: Uint8Array; rangeEnd: Uint8Array }[];
    };
    return perm.map(({ permType, key, rangeEnd }) =>
      [['READ', 'WRITE', 'READWRITE'][permType], text(key), text(rangeEnd)].join(' '),
    );
  };
  return {
    commit,
    revision,
    compactRevision,
    hash,
    leases: await Promise.all(
      leases.map(async (id) => ({
        id: String(id),
        ttl: lessor.lookup(id)?.grantedTtl ?? 0,
        keys: (await cluster.finish(lessor.keysOf(id))).map(text),
      })),
    ),
    users: Object.fromEntries(userNames.users.map((name) => [name, rolesOf(name).roles])),
    roles: Object.fromEntries(roleNames.roles.map((role) => [role, permissionOf(role).join()])),
    alarms: alarms.list(AlarmType.None).map(({ alarm, memberId }) => `${alarm === 1 ? 'NOSPACE' : alarm} ${memberId}`),
  };
}

/** The members as one of them knows them before it has reached the others, to which it would publish a new name. */
function membersKnownTo({ member }: TestMember): StoredCluster['members'] {
  const members = member.state.membership.list().toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return members.map(({ id, name, peerUrls, clientUrls }) => ({ id: String(id), name, peerUrls, clientUrls }));
}

const documentation = readFileSync(join(import.meta.dirname, '../../../docs/support.md'), 'utf8');

const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);

it.each(formats)('what members stored in format %s opens whole, one member after the other', async (format) => {
  const { members, ...expected } = JSON.parse(readFileSync(join(folder, `${format}.json`), 'utf8')) as StoredCluster;
  // The first recording of format 2 is from a commit before its first release.
  const commit = format === '2' ? '890d8e86' : expected.commit;
  expect(documentation).toMatch(new RegExp(`\`${commit}\`[^|]*\\| ${format.split('-')[0]} \\|`));
  const cluster = new TestCluster(0);
  for (const { id, name } of members) {
    const { disk } = cluster.addJoining(BigInt(id));
    await unpackDirectory(readFileSync(join(folder, `${format}-${name}.br`)), disk, '/data');
    disk.settle();
  }
  const [first, ...others] = cluster.members as [TestMember, ...TestMember[]];
  await first.start();
  expect(membersKnownTo(first)).toEqual(members);
  for (const member of others) await member.start();
  const caughtUp = () =>
    cluster.running.every(
      ({ member }) =>
        member.state.alarms.isActive(AlarmType.Nospace) && member.state.store.revision >= expected.revision,
    );
  await cluster.clock.runUntil(caughtUp, 60_000);
  for (const member of cluster.members) {
    expect(await storedBy(member, cluster, expected)).toEqual(expected);
  }
  for (const raised of first.member.state.alarms.list(AlarmType.None)) {
    const disarm = AlarmRequest.create({ ...raised, action: AlarmAction.Deactivate });
    await cluster.finish(first.member.propose('alarm', disarm, AlarmRequest.encode(disarm)));
  }
  await first.put('after', 'the upgrade');
  for (const member of cluster.members) expect(await member.get('after')).toBe('the upgrade');
});

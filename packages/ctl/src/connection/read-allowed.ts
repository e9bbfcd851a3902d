import { joinedRanges, overlapOf } from '@quorate/browsing';
import type { KeyRange } from '@quorate/client/raw';
import { AuthRoleGetRequest, AuthUserGetRequest, PermissionType, services } from '@quorate/protocol';
import type { CommandContext } from '../command-spec.ts';
import { CtlError } from '../ctl-error.ts';
import type { Cluster } from './cluster.ts';

type Reader = Pick<Cluster, 'read' | 'userName'>;

/** The clusters that did not show everything. Once is enough to say so. */
const limited = new WeakSet<Reader>();

const auth = services['etcdserverpb.Auth'];

/**
 * Reads a range of keys. If the user may not read all of it, says so, and reads the parts that they may.
 *
 * @throws {CtlError} if they may read none of it
 */
export async function readAllowed<Read>(
  { io }: CommandContext,
  cluster: Reader,
  wanted: KeyRange,
  read: (range: KeyRange) => Promise<Read>,
): Promise<readonly Read[]> {
  try {
    return [await read(wanted)];
  } catch (error) {
    if (!(error instanceof CtlError) || error.message !== 'etcdserver: permission denied') throw error;
    const name = (await cluster.userName()) ?? '';
    const parts = await allowedParts(cluster, name, wanted);
    if (parts.length === 0) throw error;
    if (!limited.has(cluster)) io.stderr.write(`These are only the keys that ${name} may read.\n`);
    limited.add(cluster);
    return await Promise.all(parts.map(read));
  }
}

async function allowedParts(cluster: Reader, name: string, { key, rangeEnd }: KeyRange): Promise<readonly KeyRange[]> {
  if (name === '') return [];
  const { roles } = await cluster.read(auth.UserGet, AuthUserGetRequest.create({ name }));
  const responses = await Promise.all(
    roles.map((role) => cluster.read(auth.RoleGet, AuthRoleGetRequest.create({ role }))),
  );
  const granted = responses
    .flatMap(({ perm }) => perm)
    .filter(({ permType }) => permType !== PermissionType.Write)
    .map((permission) => ({ key: Uint8Array.from(permission.key), end: Uint8Array.from(permission.rangeEnd) }));
  const wanted = { key: Uint8Array.from(key), end: Uint8Array.from(rangeEnd) };
  const parts = (joinedRanges(granted) ?? [wanted]).map((range) => overlapOf(wanted, range));
  return parts.filter((part) => part !== undefined).map((part) => ({ key: part.key, rangeEnd: part.end }));
}

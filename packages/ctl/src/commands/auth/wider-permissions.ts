import type { KeyRange } from '@quorate/client/raw';
import {
  AuthRoleGetRequest,
  isOpenEnd,
  type Permission,
  PermissionType,
  PermissionTypeTable,
  services,
} from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { CtlError } from '../../ctl-error.ts';
import { TextWriter } from '../../printing/text-writer.ts';
import { rangeParts } from './role-printout.ts';

/**
 * Permissions add up, so granting less than a role already has changes nothing. Says so on standard error, with the
 * permissions that allow more than the one just granted.
 */
export async function tellWiderPermissions(
  { io }: CommandContext,
  cluster: Cluster,
  role: string,
  granted: Permission,
): Promise<void> {
  const wider = widerPermissions(await permissionsOf(cluster, role), granted);
  if (wider.length === 0) return;
  const out = new TextWriter();
  out.line(`Role ${role} still has wider permissions for these keys (role revoke-permission removes them):`);
  for (const { permType, key, rangeEnd } of wider) {
    const name = PermissionTypeTable.names.get(permType)?.toLowerCase() ?? String(permType);
    out.line(`\t${name} `, ...(rangeEnd.length === 0 ? [key] : rangeParts(key, rangeEnd)));
  }
  await out.printTo(io.stderr);
}

async function permissionsOf(cluster: Cluster, role: string): Promise<readonly Permission[]> {
  try {
    return (await cluster.read(services['etcdserverpb.Auth'].RoleGet, AuthRoleGetRequest.create({ role }))).perm;
  } catch (error) {
    // The permission has been granted all the same.
    if (error instanceof CtlError) return [];
    throw error;
  }
}

/** The permissions that cover all keys of another and allow more than the other. */
export function widerPermissions(permissions: readonly Permission[], granted: Permission): readonly Permission[] {
  if (granted.permType === PermissionType.Readwrite) return [];
  return permissions.filter(
    (permission) => permission.permType === PermissionType.Readwrite && covers(permission, granted),
  );
}

function covers(outer: KeyRange, inner: KeyRange): boolean {
  if (Buffer.compare(outer.key, inner.key) > 0) return false;
  const [outerEnd, innerEnd] = [endOf(outer), endOf(inner)];
  if (outerEnd === undefined) return true;
  return innerEnd !== undefined && Buffer.compare(outerEnd, innerEnd) >= 0;
}

/** The first key after a range; undefined if it has no upper bound. */
function endOf({ key, rangeEnd }: KeyRange): Uint8Array | undefined {
  if (rangeEnd.length === 0) return keyAfter(key);
  return isOpenEnd(rangeEnd) ? undefined : rangeEnd;
}

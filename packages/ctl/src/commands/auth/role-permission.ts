import { fromKey, type KeyRange, prefix } from '@quorate/client/raw';
import { losslessBytes } from '@quorate/go-text';
import {
  AuthRoleGrantPermissionRequest,
  AuthRoleGrantPermissionResponse,
  AuthRoleRevokePermissionRequest,
  AuthRoleRevokePermissionResponse,
  Permission,
  PermissionTypeTable,
  services,
} from '@quorate/protocol';
import type { Flags } from '../../arguments/flags.ts';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments } from '../../ctl-error.ts';
import { donePrintout } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { rangeParts } from './role-printout.ts';
import { tellWiderPermissions } from './wider-permissions.ts';

const auth = services['etcdserverpb.Auth'];

/** `role grant-permission <role> <read|write|readwrite> <key> [endkey]` */
export async function roleGrantPermission(context: CommandContext): Promise<void> {
  const { args, flags } = context;
  const [name, type, key, end] = args;
  if (name === undefined || type === undefined || key === undefined) {
    throw badArguments('role grant command requires role name, permission type, and key [endkey] as its argument');
  }
  const permType = PermissionTypeTable.numbers.get(type.toUpperCase());
  if (permType === undefined) {
    throw badArguments(`invalid permission type: ${type}`, 'Types are read, write and readwrite.');
  }
  const { key: from, rangeEnd } = permissionRange(key, end, flags);
  using cluster = await Cluster.connect(context);
  const perm = Permission.create({ permType: permType as 0 | 1 | 2, key: from, rangeEnd });
  const request = AuthRoleGrantPermissionRequest.create({ name, perm });
  const response = await cluster.write(auth.RoleGrantPermission, request);
  await print(context, donePrintout(AuthRoleGrantPermissionResponse, response, `Role ${name} updated`));
  await tellWiderPermissions(context, cluster, name, perm);
  if (!flags.bool('prefix') || !context.tool.showsHints) return;
  const { neighboursOf } = await import('../keys/neighbours.ts');
  const neighbours = await neighboursOf(cluster, key);
  if (neighbours !== undefined) context.io.stderr.write(`This permission also covers ${neighbours}.\n`);
}

/** `role revoke-permission <role> <key> [endkey]` */
export async function roleRevokePermission(context: CommandContext): Promise<void> {
  const { args, flags } = context;
  const [role, key, end] = args;
  if (role === undefined || key === undefined) {
    throw badArguments('role revoke-permission command requires role name and key [endkey] as its argument');
  }
  const range = permissionRange(key, end, flags);
  using cluster = await Cluster.connect(context);
  const request = AuthRoleRevokePermissionRequest.create({ role, ...range });
  const response = await cluster.write(auth.RoleRevokePermission, request);
  const done = donePrintout(AuthRoleRevokePermissionResponse, response, '');
  await print(context, {
    ...done,
    simple: (out) => {
      out.put('Permission of ');
      if (range.rangeEnd.length === 0) out.put('key ', losslessBytes(key));
      else out.put('range ', ...rangeParts(losslessBytes(key), range.rangeEnd));
      out.line(` is revoked from role ${role}`);
    },
  });
}

function permissionRange(key: string, end: string | undefined, flags: Flags): KeyRange {
  const isPrefix = flags.bool('prefix');
  const isFromKey = flags.bool('from-key');
  if (end !== undefined) {
    if (isPrefix) throw badArguments('unexpected endkey argument with --prefix flag');
    if (isFromKey) throw badArguments('unexpected endkey argument with --from-key flag');
    return { key: losslessBytes(key), rangeEnd: losslessBytes(end) };
  }
  if (isPrefix && isFromKey) throw badArguments('--from-key and --prefix flags are mutually exclusive');
  if (isPrefix) return prefix(losslessBytes(key));
  if (isFromKey) return fromKey(losslessBytes(key));
  // No permission can be granted for the empty key.
  return { key: losslessBytes(key || '\0'), rangeEnd: new Uint8Array() };
}

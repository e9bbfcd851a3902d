import { goQuote } from '@quorate/go-text';
import {
  AuthRoleGetResponse,
  isOpenEnd,
  type Permission,
  PermissionType,
  PermissionTypeTable,
  prefixEnd,
} from '@quorate/protocol';
import { field, headerFields, messagePrintout } from '../../printing/message-printout.ts';
import type { Printout } from '../../printing/print.ts';
import { Name, type OutputPart, type TextWriter } from '../../printing/text-writer.ts';

/** A role with its permissions. */
export function rolePrintout(role: string, response: AuthRoleGetResponse): Printout {
  const { header, perm } = response;
  const those = (type: PermissionType) =>
    perm.filter(({ permType }) => permType === type || permType === PermissionType.Readwrite);
  return messagePrintout(AuthRoleGetResponse, response, {
    simple: (out) => {
      out.line('Role ', new Name(role));
      out.line('KV Read:');
      for (const permission of those(PermissionType.Read)) permissionLine(out, permission);
      out.line('KV Write:');
      for (const permission of those(PermissionType.Write)) permissionLine(out, permission);
    },
    fields: (out) => {
      headerFields(out, header);
      for (const { permType, key, rangeEnd } of perm) {
        out.line(`"PermType" :  ${PermissionTypeTable.names.get(permType) ?? permType}`);
        field(out, 'Key', goQuote(key));
        field(out, 'RangeEnd', goQuote(rangeEnd));
      }
    },
  });
}

function permissionLine(out: TextWriter, { key, rangeEnd }: Permission): void {
  if (rangeEnd.length === 0) {
    out.line('\t', new Name(key));
    return;
  }
  out.put('\t', ...rangeParts(key, rangeEnd));
  if (key.length > 0 && Buffer.from(prefixEnd(key)).equals(rangeEnd)) out.put(' (prefix ', new Name(key), ')');
  out.line();
}

/** Formats a range as `[from, to)`, or as `[from, <open ended>` if it has no upper bound. */
export function rangeParts(key: Uint8Array, rangeEnd: Uint8Array): OutputPart[] {
  return ['[', new Name(key), ', ', ...(isOpenEnd(rangeEnd) ? ['<open ended>'] : [new Name(rangeEnd), ')'])];
}

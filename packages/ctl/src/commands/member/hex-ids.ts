import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { type GoJson, isList } from '../../format/go-json.ts';
import type { Printout } from '../../printing/print.ts';

const idNames = new Set(['cluster_id', 'member_id', 'ID']);

/** With `--hex`, shows the ids in the JSON of member commands as hexadecimal strings. */
export function withHexIds({ flags }: CommandContext, printout: Printout): Printout {
  const { json } = printout;
  if (json === undefined || !flags.bool('hex')) return printout;
  return { ...printout, json: () => hexed(json()) };
}

function hexed(value: GoJson): GoJson {
  if (value === null || typeof value !== 'object' || value instanceof Uint8Array) return value;
  if (isList(value)) return value.map(hexed);
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      idNames.has(name) && (typeof member === 'bigint' || typeof member === 'number')
        ? hexId(BigInt(member))
        : hexed(member),
    ]),
  );
}

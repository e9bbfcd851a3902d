import { isMap, parseDocument } from 'yaml';
import { refuseUsage } from '../config/config-error.ts';
import { pathInFile } from '../config/file-keys.ts';
import { type FlagName, flagDefinition } from '../config/flags.ts';

/** Flags for all members of a local cluster, with their values as typed. */
export type MemberFlags = ReadonlyMap<FlagName, string>;

/** Flags that say who a member is and how it finds the others. */
const ownFlags =
  /^(name|listen-(client|peer)-urls|(initial-)?advertise-.*|initial-cluster|discovery-(srv|endpoints|token))$/;

/** Flags whose value only one member can use. */
const exclusiveFlags = /^(wal-dir|listen-.*-urls|force-new-cluster)$/;

/** Throws a `ConfigError` for a flag that cannot be given to all of `count` members. */
export function checkMemberFlags(flags: MemberFlags, count: number): void {
  for (const name of flags.keys()) {
    if (pathInFile(name) === undefined)
      refuseUsage(`--${name} cannot be passed on: configuration files have no key for it`);
    if (ownFlags.test(name) || (count > 1 && exclusiveFlags.test(name))) {
      refuseUsage(`--${name} cannot be passed on to all members: use --data-dir, and set it in each memberN.yml there`);
    }
  }
}

/** Returns the text of a configuration file with these flags set. A member ignores flags beside such a file. */
export function withFlags(text: string, flags: MemberFlags): string {
  const file = parseDocument(text);
  for (const [name, value] of flags) {
    const path = pathInFile(name) ?? [];
    if (path.length > 1 && !isMap(file.get(path[0]))) file.delete(path[0]);
    file.setIn(path, file.createNode(valueInFile(name, value)));
  }
  // If the library breaks quoted text into lines, it turns a line of one space into a backslash.
  const oneLine = { lineWidth: 0, doubleQuotedMinMultiLineLength: Number.POSITIVE_INFINITY };
  const written = file.toString({ defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN', ...oneLine });
  const readBack = parseDocument(written);
  for (const [name, value] of flags) {
    const wanted = valueInFile(name, value);
    if (typeof wanted === 'string' && readBack.getIn(pathInFile(name) ?? []) !== wanted) {
      refuseUsage(`--${name} cannot be passed on: its value changes when it is written as YAML`);
    }
  }
  return written;
}

function valueInFile(name: FlagName, text: string): unknown {
  const { kind } = flagDefinition(name);
  if (kind.fileType === 'duration') return BigInt(Math.round(Number(kind.parse(text)) * 1e6));
  return ['bool', 'number', 'ratio'].includes(kind.fileType) ? kind.parse(text) : text;
}

import type { CommandContext } from '../../command-spec.ts';
import { badArguments } from '../../ctl-error.ts';

/** The keys that `--prefix` and `--namespace` choose. */
export interface ChosenKeys {
  readonly prefix: string;
  includes(key: Uint8Array): boolean;
}

/** Where Kubernetes keeps its objects, unless its API server was told otherwise. */
const registry = '/registry/';

export function chosenKeys({ flags }: CommandContext): ChosenKeys {
  const [prefix, namespace] = [flags.string('prefix'), flags.string('namespace')];
  if (namespace === '') return { prefix, includes: () => true };
  if (!/^[a-z0-9-]+$/.test(namespace)) throw badArguments(`"${namespace}" is not the name of a Kubernetes namespace`);
  // Objects are at PREFIX/[GROUP/]KIND/NAMESPACE/NAME.
  const object = new RegExp(`(^|/)(namespaces/${namespace}|${namespace}/[^/]+)$`);
  return {
    prefix: prefix || registry,
    includes: (key) => object.test(Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1')),
  };
}

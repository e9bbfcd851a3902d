import { visibleText } from '@quorate/go-text';
import { RangeRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { findLevel, upToSlash } from '../../completion/find-level.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { noOutput } from '../../ctl-io.ts';
import { closestNames } from '../../help/suggestions.ts';

/** Among so many names, a typo is likely to be found, and nobody waits long. */
const namesMax = 1_000;

/** In so many folders with similar names, the rest of the key is looked up. */
const namesTriedMax = 5;

/** So many suggestions can be read at a glance. */
const suggestionsMax = 3;

/** Says that a key, or every key with a prefix, does not exist, and which one may have been meant. */
export async function missingKey(
  context: CommandContext,
  cluster: Cluster,
  key: string,
  isPrefix = false,
): Promise<string> {
  if (key === '') return 'There are no keys.';
  // Whoever may not list other keys gets no suggestions.
  const similar = await similarKeys({ ...context, io: { ...context.io, stderr: noOutput } }, cluster, key).catch(
    () => [],
  );
  const meant = similar.length === 0 ? '' : ` Did you mean ${similar.slice(0, suggestionsMax).join(' or ')}?`;
  return visibleText(`${isPrefix ? `No key begins with ${key}.` : `${key} does not exist.`}${meant}`);
}

/**
 * The keys and folders that a misspelt key may have meant. They are in the last of its folders that exists. Empty if
 * nothing is similar.
 */
async function similarKeys(context: CommandContext, cluster: Cluster, key: string): Promise<readonly string[]> {
  const found = new Set<string>();
  let folder = key;
  while (found.size === 0 && folder !== '') {
    folder = folder.slice(0, folder.lastIndexOf('/', folder.length - 2) + 1);
    await findLevel(context, cluster, folder, found, namesMax);
  }
  const typed = upToSlash(key, folder).slice(folder.length);
  const names = [...found].map((name) => name.slice(folder.length)).filter((name) => name !== typed);
  const similar = closestNames(names, typed).map((name) => folder + name);
  const rest = key.slice(folder.length + typed.length);
  const whole = await existing(
    cluster,
    similar.slice(0, namesTriedMax).map((name) => name + rest),
  );
  return whole.length > 0 ? whole : similar;
}

async function existing(cluster: Cluster, keys: readonly string[]): Promise<readonly string[]> {
  const responses = await Promise.all(
    keys.map((key) => {
      const request = RangeRequest.create({ key: Buffer.from(key), countOnly: true });
      return cluster.read(services['etcdserverpb.KV'].Range, request);
    }),
  );
  return keys.filter((_, index) => responses[index]?.count === 1);
}

import { ValueError } from '../fields/value-error.ts';
import { isEqual, isMap, type Json, type JsonMap } from '../text/json.ts';

/** What must stay, and why. Without its uid, an object would lose those that it owns to the garbage collector. */
const fixed: readonly (readonly [path: readonly string[], reason: string])[] = [
  [['apiVersion'], 'it says how the object is encoded'],
  [['kind'], 'the key depends on it'],
  [['metadata', 'name'], 'the key depends on it'],
  [['metadata', 'namespace'], 'the key depends on it'],
  [['metadata', 'uid'], 'other objects refer to it'],
];

/** Annotations that the API server parses when it reads an object of this kind. */
const integerAnnotations = new Map([
  ['apps/v1 DaemonSet', 'deprecated.daemonset.template.generation'],
  ['apps/v1 Deployment', 'deprecated.deployment.rollback.to'],
]);

/** Throws a `ValueError` if an edited object is another one than before, or if its annotations make it unreadable. */
export function checkMetadata(before: JsonMap, after: JsonMap): void {
  for (const [path, reason] of fixed) {
    const [was, is] = [valueAt(before, path), valueAt(after, path)];
    if (!isEqual(was, is)) throw new ValueError(path, `must stay ${was ?? 'absent'}, because ${reason}`);
  }
  const annotation = integerAnnotations.get(`${before.get('apiVersion')} ${before.get('kind')}`);
  if (annotation === undefined) return;
  const path = ['metadata', 'annotations', annotation];
  const text = valueAt(after, path);
  if (typeof text !== 'string' || text === valueAt(before, path)) return;
  if (!/^[-+]?\d{1,18}$/.test(text)) throw new ValueError(path, 'must be a whole number, in quotes');
}

function valueAt(object: JsonMap, path: readonly string[]): Json | undefined {
  return path.reduce<Json | undefined>((value, name) => (isMap(value) ? value.get(name) : undefined), object);
}

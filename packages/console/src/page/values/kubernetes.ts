import { signal } from '@preact/signals';
import { encryptionOf, isKubernetesObject, metadataOf } from '@quorate/kubernetes-objects';
import type { Bytes } from '../gateway/bytes.ts';

type ObjectYaml = Pick<typeof import('@quorate/kubernetes-objects/yaml'), 'objectToYaml' | 'yamlToObject'>;

/**
 * What shows objects as YAML. It knows the names of all fields, so it is only loaded when there is an object to show.
 * Components that depend on it are drawn again then.
 */
export const objectYaml = signal<ObjectYaml>();

let loading: Promise<ObjectYaml> | undefined;

function loadObjectYaml(): Promise<ObjectYaml> {
  loading ??= import('@quorate/kubernetes-objects/yaml').then(
    (loaded) => (objectYaml.value = loaded),
    (error) => {
      loading = undefined;
      throw error;
    },
  );
  return loading;
}

/** An object in the form in which the API server of Kubernetes stores it. */
export interface KubernetesObject {
  /** As `kubectl get -o yaml` shows it; a comment until that is loaded. */
  readonly text: string;
  /** For example `Pod kube-system/etcd`. */
  readonly title: string;
}

/** Decodes an object of a built-in kind, or says that it is encrypted; `undefined` for other values. */
export function readKubernetesObject(value: Uint8Array): KubernetesObject | undefined {
  const encryption = encryptionOf(value);
  if (encryption !== undefined) return { text: encryption, title: 'Encrypted' };
  const metadata = isKubernetesObject(value) ? metadataOf(value) : undefined;
  if (metadata === undefined) return undefined;
  if (objectYaml.value === undefined) void loadObjectYaml().catch(() => undefined);
  const text =
    objectYaml.value === undefined ? '# Loading the names of the fields…' : objectYaml.value.objectToYaml(value);
  const { kind, namespace, name } = metadata;
  return text === undefined ? undefined : { text, title: `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}` };
}

/**
 * An object as YAML for the editor, and how to store the edited one; `undefined` for other values. Throws if the object
 * is encrypted.
 */
export async function editableObject(
  value: Bytes,
): Promise<{ readonly text: string; readonly encode: (text: string) => Bytes } | undefined> {
  const encryption = encryptionOf(value);
  if (encryption !== undefined) throw new Error(encryption);
  if (!isKubernetesObject(value)) return undefined;
  const { objectToYaml, yamlToObject } = await loadObjectYaml();
  const text = objectToYaml(value);
  return text === undefined ? undefined : { text, encode: (edited) => yamlToObject(edited, value) };
}

import { jsonText } from '../text/json.ts';
import { bytesOf, readFields, textOf, type WireField } from '../wire/read-fields.ts';
import { decodeCbor, isCbor } from './cbor.ts';
import { isKubernetesObject } from './object-metadata.ts';
import { isProtobufObject, withoutMark } from './stored-form.ts';

/** An entry of `metadata.managedFields`. */
interface Change {
  readonly manager: string;
  /** Unix time; 0 if there is none. */
  readonly seconds: number;
}

/**
 * The program that last changed a stored object, such as `kubelet`, according to its `managedFields`. Their times are
 * whole seconds, so several programs are separated by commas. `undefined` if the value does not tell.
 */
export function lastWriterOf(value: Uint8Array): string | undefined {
  if (!isKubernetesObject(value)) return undefined;
  const changes = isProtobufObject(value) ? fromProtobuf(withoutMark(value)) : fromJson(value);
  const latest = changes.reduce((seconds, change) => Math.max(seconds, change.seconds), 0);
  const managers = changes.filter(({ manager, seconds }) => manager !== '' && seconds === latest);
  return [...new Set(managers.map(({ manager }) => manager))].join(', ') || undefined;
}

function fromProtobuf(message: Uint8Array): Change[] {
  const inner = (fields: readonly WireField[], number: number) => readFields(bytesOf(fields, number)) ?? [];
  const metadata = inner(inner(readFields(message) ?? [], 2), 1);
  return metadata
    .filter(({ number }) => number === 17)
    .map((field) => {
      const entry = inner([field], 17);
      const seconds = inner(entry, 4).find(({ number }) => number === 1)?.value;
      return { manager: textOf(bytesOf(entry, 1)), seconds: typeof seconds === 'number' ? seconds : 0 };
    });
}

function fromJson(value: Uint8Array): Change[] {
  const { managedFields } = JSON.parse(isCbor(value) ? jsonText(decodeCbor(value)) : textOf(value)).metadata;
  if (!Array.isArray(managedFields)) return [];
  return managedFields.map((entry) => ({
    manager: typeof entry?.manager === 'string' ? entry.manager : '',
    seconds: (typeof entry?.time === 'string' && Date.parse(entry.time) / 1000) || 0,
  }));
}

import type { TxnRequest } from '@quorate/protocol';
import type { KeyStore, LeaseSource } from '@quorate/protocol/writing';
import { toBase64 } from '../../gateway/bytes.ts';
import { call } from '../../gateway/call.ts';
import { type HeaderJson, type KeyValue, type KeyValueJson, keyValueOf } from '../../gateway/key-value.ts';

interface TxnJson {
  readonly header: HeaderJson;
  readonly succeeded?: boolean;
  readonly responses?: readonly { response_range?: { kvs?: readonly KeyValueJson[] } }[];
}

/** The cluster as the writer needs it, for transactions that are not nested. */
export function gatewayStore(signal?: AbortSignal): KeyStore<KeyValue> & LeaseSource {
  return {
    async hasLease(id) {
      const { grantedTTL = '0' } = await call<{ grantedTTL?: string }>('lease/timetolive', { ID: `${id}` }, { signal });
      return Number(grantedTTL) > 0;
    },
    async read(keys) {
      const success = keys.map((key) => ({ request_range: { key: toBase64(key) } }));
      const { responses = [] } = await call<TxnJson>('kv/txn', { success }, { signal });
      return responses.map(({ response_range: range }) => range?.kvs?.map(keyValueOf)[0]);
    },
    async txn(request: TxnRequest) {
      const { header, succeeded = false } = await call<TxnJson>('kv/txn', jsonOf(request) as object, { signal });
      return { header: { revision: Number(header.revision) }, succeeded };
    },
  };
}

/** A message as the gateway takes it. The field of a oneof is named after its case. */
function jsonOf(value: unknown): unknown {
  if (value instanceof Uint8Array) return toBase64(value);
  if (typeof value === 'bigint') return String(value);
  if (Array.isArray(value)) return value.map(jsonOf);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) =>
    field?.case ? [field.case, field.value] : [name, field],
  );
  const snakeCase = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(fields.map(([name, field]) => [snakeCase(name), jsonOf(field)]));
}

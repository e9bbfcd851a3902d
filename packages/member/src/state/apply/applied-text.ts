import { responseSize } from '@quorate/mvcc-store/responses';
import { InternalRaftRequest } from '@quorate/protocol';
import { hex16, requestText } from '@quorate/protocol/conventions';
import type { AppliedResults } from '../entry/applied-results.ts';
import type { LoggedRequest } from '../entry/request-envelope.ts';

/** Formats a request the way etcd's log lines do. */
export function appliedRequestText(id: bigint, logged: LoggedRequest): string {
  const { kind, request } = logged;
  const field = InternalRaftRequest.fields.find(({ property }) => property === kind);
  const name = field?.protoName ?? kind;
  switch (kind) {
    case 'leaseGrant':
      return `header:<ID:${id}> ${name}:<ttl:${request.ttl}-second id:${hex16(request.id)}>`;
    case 'leaseRevoke':
      return `header:<ID:${id}> ${name}:<id:${hex16(request.id)}>`;
    default: {
      const text = field?.message ? requestText(field.message, request) : '';
      return kind === 'put' || kind === 'txn'
        ? `header:<ID:${id}> ${name}:<${text}>`
        : `header:{ID:${id}} ${name}:{${text}}`;
    }
  }
}

/** The size of a response before its header is filled in; empty for requests whose response size is not logged. */
export function appliedResponseText<K extends LoggedRequest['kind']>(kind: K, result: AppliedResults[K]): string {
  // TypeScript cannot narrow the type of the result by the kind, so this goes through a table.
  const results = { [kind]: result } as Partial<AppliedResults>;
  if (results.put) return `size:${responseSize({ case: 'put', value: results.put })}`;
  if (results.deleteRange) return `size:${responseSize({ case: 'deleteRange', value: results.deleteRange })}`;
  if (results.txn) return `size:${responseSize({ case: 'txn', value: results.txn })}`;
  return '';
}

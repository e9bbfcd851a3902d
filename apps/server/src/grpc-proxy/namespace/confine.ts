import { type AnyMethod, RpcError, StatusCode } from '@quorate/grpc-server';
import type { MethodDescriptor } from '@quorate/protocol';
import { rowFor, rowOf } from '@quorate/protocol/conventions';
import { callerOf } from '../../upstream/upstream.ts';
import type { LeaseRule } from './lease-rules.ts';

/**
 * Returns a method of the proxy as a namespace has it, by its row in the method table. Keys are translated further on,
 * when they go to a member.
 *
 * @param isTranslated whether the proxy has a translation for it. If it lacks one that the row asks for, it refuses.
 */
export function confine(
  method: AnyMethod,
  descriptor: MethodDescriptor,
  isTranslated: boolean,
  leaseRule: LeaseRule | undefined,
): AnyMethod {
  const row = rowOf(descriptor);
  const serves = ({ namespace }: typeof row) => namespace === 'pass' || (namespace === 'translate' && isTranslated);
  const refuse = (): never => {
    // Clients that can do without a method take this status for its absence.
    throw new RpcError(
      StatusCode.Unimplemented,
      `a proxy with --namespace refuses ${descriptor.name}, which concerns the whole cluster: ` +
        'send it to a member, or to a proxy without --namespace',
    );
  };
  const rows = [row, ...row.variants.map(([, variant]) => variant)];
  const servesAll = rows.every(serves);
  if (method.kind !== 'unary') return servesAll ? method : { ...method, open: refuse };
  if (servesAll && leaseRule === undefined) return method;
  return {
    ...method,
    handle(request, raw, call) {
      if (!servesAll && !serves(rowFor(row, descriptor.request.decode(raw)))) refuse();
      if (leaseRule === undefined) return method.handle(request, raw, call);
      // Methods with leases are all forwarded, so they take and return bytes.
      return leaseRule(raw, callerOf(call), (sent) => method.handle(sent, sent, call) as Promise<Uint8Array>);
    },
  };
}

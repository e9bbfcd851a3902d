import { goQuote } from '@quorate/go-text';
import { LeaseTimeToLiveResponse } from '@quorate/protocol';
import { grownList } from '../../format/go-json.ts';
import { field, headerFields, leaseField, messagePrintout } from '../../printing/message-printout.ts';
import type { Printout } from '../../printing/print.ts';
import { Name } from '../../printing/text-writer.ts';
import { hexLease } from '../../text/hex-bytes.ts';
import { headerBytes, headerJson } from './header-json.ts';

/** @param withKeys whether the lease's keys were requested */
export function timeToLivePrintout(response: LeaseTimeToLiveResponse, withKeys: boolean): Printout {
  const { header, id, ttl, grantedTtl, keys } = response;
  return messagePrintout(LeaseTimeToLiveResponse, response, {
    simple: (out) => {
      if (grantedTtl === 0 && ttl === -1) {
        out.line(`lease ${hexLease(id)} already expired`);
        return;
      }
      out.put(`lease ${hexLease(id)} granted with TTL(${grantedTtl}s), remaining(${ttl}s)`);
      if (withKeys) {
        out.put(', attached keys([');
        for (const [index, key] of keys.entries()) out.put(index > 0 ? ' ' : '', new Name(key));
        out.put('])');
      }
      out.line();
    },
    fields: (out) => {
      headerFields(out, header);
      leaseField(out, 'ID', id);
      field(out, 'TTL', ttl);
      field(out, 'GrantedTTL', grantedTtl);
      for (const key of keys) field(out, 'Key', goQuote(key));
    },
    protobuf: () => headerBytes(header),
    json: () => ({
      ...headerJson(header),
      id,
      ttl,
      'granted-ttl': grantedTtl,
      keys: grownList(keys),
    }),
  });
}

import { type ResponseOp, TxnResponse } from '@quorate/protocol';
import { field, headerFields, messagePrintout } from '../../printing/message-printout.ts';
import type { Printout } from '../../printing/print.ts';
import { deletePrintout, putPrintout, rangePrintout } from './kv-printouts.ts';

export function txnPrintout(txn: TxnResponse): Printout {
  const parts = txn.responses.flatMap((response) => partResponse(response) ?? []);
  return messagePrintout(TxnResponse, txn, {
    simple: (out) => {
      out.line(txn.succeeded ? 'SUCCESS' : 'FAILURE');
      for (const part of parts) {
        out.line();
        part.simple(out);
      }
    },
    fields: (out) => {
      headerFields(out, txn.header);
      field(out, 'Succeeded', txn.succeeded);
      for (const part of parts) part.fields?.(out);
    },
  });
}

function partResponse({ response }: ResponseOp): Printout | undefined {
  switch (response?.case) {
    case 'responseRange':
      return rangePrintout(response.value);
    case 'responsePut':
      return putPrintout(response.value);
    case 'responseDeleteRange':
      return deletePrintout(response.value);
    case 'responseTxn':
      return txnPrintout(response.value);
    default:
      return undefined;
  }
}

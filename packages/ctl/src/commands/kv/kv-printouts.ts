import { DeleteRangeResponse, PutResponse, RangeResponse } from '@quorate/protocol';
import {
  field,
  headerFields,
  keyValueFields,
  keyValueLines,
  messagePrintout,
} from '../../printing/message-printout.ts';
import type { Printout } from '../../printing/print.ts';

/** The result of a put, with the previous pair if it was requested. */
export function putPrintout(response: PutResponse): Printout {
  const { header, prevKv } = response;
  return messagePrintout(PutResponse, response, {
    simple: (out) => {
      out.line('OK');
      if (prevKv) keyValueLines(out, prevKv);
    },
    fields: (out) => {
      headerFields(out, header);
      if (prevKv) keyValueFields(out, 'Prev', prevKv);
    },
  });
}

/** @param valueOnly print only the values in the simple format */
export function rangePrintout(response: RangeResponse, valueOnly = false): Printout {
  const { header, kvs, more, count } = response;
  return messagePrintout(RangeResponse, response, {
    simple: (out) => {
      for (const pair of kvs) {
        if (!valueOnly) out.keyLine(pair.key);
        out.bytesLine(pair.value);
      }
    },
    fields: (out) => {
      headerFields(out, header);
      for (const pair of kvs) keyValueFields(out, '', pair);
      field(out, 'More', more);
      field(out, 'Count', count);
    },
  });
}

export function deletePrintout(response: DeleteRangeResponse): Printout {
  const { header, deleted, prevKvs } = response;
  return messagePrintout(DeleteRangeResponse, response, {
    simple: (out) => {
      out.line(String(deleted));
      for (const pair of prevKvs) keyValueLines(out, pair);
    },
    fields: (out) => {
      headerFields(out, header);
      field(out, 'Deleted', deleted);
      for (const pair of prevKvs) keyValueFields(out, 'Prev', pair);
    },
  });
}

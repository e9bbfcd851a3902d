import { Event, EventTypeTable, ResponseHeader, WatchResponse } from '@quorate/protocol';
import { grownList } from '../../format/go-json.ts';
import { messageJson } from '../../format/message-json.ts';
import {
  field,
  headerFields,
  keyValueFields,
  keyValueLines,
  messagePrintout,
  untyped,
} from '../../printing/message-printout.ts';
import type { Printout } from '../../printing/print.ts';
import { Colour } from '../../printing/text-writer.ts';

const colours = { PUT: Colour.green, DELETE: Colour.red } as const;

export function watchPrintout(response: WatchResponse): Printout {
  const { header, events } = response;
  return messagePrintout(WatchResponse, response, {
    simple: (out) => {
      for (const { type, kv, prevKv } of events) {
        const name = eventName(type);
        out.line(colours[name], name, Colour.plain);
        if (prevKv) keyValueLines(out, prevKv);
        if (kv) keyValueLines(out, kv);
      }
    },
    fields: (out) => {
      headerFields(out, header);
      for (const { type, kv, prevKv } of events) {
        field(out, 'Type', eventName(type));
        if (prevKv) keyValueFields(out, 'Prev', prevKv);
        if (kv) keyValueFields(out, '', kv);
      }
    },
    json: () => ({
      Header: header === undefined ? {} : messageJson(untyped(ResponseHeader), header),
      Events: grownList(events.map((event) => messageJson(untyped(Event), event))),
      CompactRevision: response.compactRevision,
      Canceled: response.canceled,
      Created: response.created,
      CancelReason: response.cancelReason,
    }),
  });
}

/** The name of an event type. */
export function eventName(type: number): 'PUT' | 'DELETE' {
  return EventTypeTable.names.get(type) === 'DELETE' ? 'DELETE' : 'PUT';
}

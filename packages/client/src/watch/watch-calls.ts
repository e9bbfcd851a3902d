import type { Event, ResponseHeader, WatchCreateRequest } from '@quorate/protocol';
import type { EtcdError } from '../errors/etcd-error.ts';

/** Receives what the server reports about a watch. Nothing follows `canceled`, `interrupted` or `displaced`. */
export interface WatchListener {
  /** The server has created the watch. Without a start revision, the watch begins after the header's revision. */
  created(header: ResponseHeader): void;
  /**
   * Events, with fragments already joined. An empty list means that everything up to the header's revision has been
   * sent.
   */
  events(events: readonly Event[], header: ResponseHeader): void;
  /** The server refused to create the watch, or ended it. */
  canceled(error: EtcdError): void;
  /** The stream broke. */
  interrupted(error: EtcdError): void;
  /** The watch starts in the future, and was ended to make way for others. It is to be opened again at once. */
  displaced(): void;
}

/** A watch on the server. */
export interface WatchHandle {
  /**
   * Asks the server for an empty response once all events have been sent. The server may drop the request.
   *
   * @param storeRevision a revision that the store had just now; given after a request was dropped
   */
  requestProgress(storeRevision?: number): void;
  /** Ends the watch. The listener receives nothing more. */
  cancel(): void;
}

/** Opens watches on servers. Each lasts as long as its stream. */
export interface WatchCalls {
  /** Fires when the client is closed. */
  readonly closed: AbortSignal;
  open(request: WatchCreateRequest, requireLeader: boolean, listener: WatchListener): WatchHandle;
}

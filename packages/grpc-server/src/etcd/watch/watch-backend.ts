import type { WatchSink, WatchSource } from '@quorate/protocol/conventions';
import type { Call, StreamCall } from '../../rpc/call.ts';

/**
 * Events for one gRPC watch stream. The service layer handles the protocol (ids, created and canceled responses,
 * fragments, progress), and the store finds the events.
 */
export interface WatchBackend {
  /**
   * Opens the store's side of a stream. The store may call `sink` from then on, but never from within a method of the
   * returned source. `call` is the client's Watch call, if the stream serves one. Otherwise `waiter` is the call that
   * waits for the events, whose caller has just read the keys.
   */
  open(sink: WatchSink, call?: StreamCall, waiter?: Call): WatchSource;
  /**
   * Throws or rejects if the caller may not read every key in the range. Without this method, everybody may. Many
   * checks of one stream can be pending. A watcher "from now" starts after the revision that the member had when its
   * request arrived, or after a later one that this resolves with.
   */
  permit?(
    range: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array },
    call: Call,
  ): void | Promise<void> | Promise<number>;
}

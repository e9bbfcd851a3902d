/** Events that a transport reports to its connection. Set once, by the connection's constructor. */
export interface TransportHandler {
  /**
   * Bytes have arrived. The connection may keep views of `chunk`, so the transport must not modify it afterwards. With
   * `isLent`, it is valid only during the call, which all handlers of the connection's streams must expect.
   */
  onData(chunk: Uint8Array, isLent?: boolean): void;
  /** Everything passed to `write` has been sent on. Called only after a `write` has returned false. */
  onDrain(): void;
  /** The peer will send no more, but may still read. */
  onEnd(): void;
  /**
   * The stream was closed in both directions, by either side, or it failed with `error`. Called once, as the last
   * callback.
   */
  onClose(error: Error | undefined): void;
}

/**
 * A reliable, ordered, bidirectional byte stream: a TCP or TLS socket, or a pair in memory. At most one `write` is in
 * progress at a time, because the connection buffers everything else until `onDrain`.
 */
export interface Transport {
  /** Starts delivering events to `handler`. Called exactly once. */
  start(handler: TransportHandler): void;
  /**
   * Sends bytes. Returns true if they were accepted completely, so that the caller may reuse the memory and write
   * again. Returns false if the transport still needs them; `onDrain` follows, unless the transport closes first.
   */
  write(bytes: Uint8Array): boolean;
  /** Stops delivering data until `resumeReading`, so that flow control holds the peer back. */
  pauseReading(): void;
  resumeReading(): void;
  /** Sends everything written, then closes the sending half. Data may still arrive. */
  end(): void;
  /** Drops the connection immediately. `onClose` still follows if it has not been called yet. */
  destroy(): void;
}

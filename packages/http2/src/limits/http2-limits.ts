/**
 * What a peer may do on one connection. Exceeding a limit increments the counter named in parentheses (`Http2Counter`)
 * and causes the error stated.
 */
export interface Http2Limits {
  /**
   * Streams a peer may have open at once. More are refused with REFUSED_STREAM (`concurrent_streams`). Advertised in
   * SETTINGS, unless it is 2^32 - 1 or more, which means no limit.
   */
  readonly concurrentStreamsMax: number;
  /** Longest frame payload accepted, in bytes (16,384 to 16,777,215). Advertised in SETTINGS. */
  readonly frameBytesMax: number;
  /**
   * Size of one decoded header list in bytes, counted as in RFC 9113 section 6.5.2 (32 extra per field). Advertised in
   * SETTINGS. A longer list resets its stream with ENHANCE_YOUR_CALM (`header_list`).
   */
  readonly headerListBytesMax: number;
  /**
   * Encoded bytes of one header block over all its frames. A longer block ends the connection with ENHANCE_YOUR_CALM
   * (`header_block`).
   */
  readonly headerBlockBytesMax: number;
  /** CONTINUATION frames of one header block. More end the connection with ENHANCE_YOUR_CALM (`continuation_flood`). */
  readonly continuationFramesMax: number;
  /** Size of the dynamic table that the peer's encoder may use, in bytes. Advertised in SETTINGS. */
  readonly headerTableBytesMax: number;
  /** Bytes of one stream that may be in flight or unconsumed. Advertised in SETTINGS as the initial window. */
  readonly streamWindowBytes: number;
  /**
   * Bytes of all streams together that may be in flight or unconsumed. This is the memory that a peer can fill while
   * the handlers read nothing.
   */
  readonly connectionWindowBytes: number;
  /**
   * Streams that the peer may cause us to reset by violating the protocol, in one burst, and how many more it may per
   * second (`rapid_reset`). More end the connection with ENHANCE_YOUR_CALM. The peer's own resets are not limited.
   */
  readonly resetsBurst: number;
  readonly resetsPerSecond: number;
  /** PINGs that need a response, with no requests or data between them (`ping_flood`). */
  readonly pingsBurst: number;
  readonly pingsPerSecond: number;
  /** SETTINGS frames that need a response (`settings_flood`). */
  readonly settingsBurst: number;
  readonly settingsPerSecond: number;
  /** DATA and header frames that are empty and end nothing (`empty_frame_flood`). */
  readonly emptyFramesBurst: number;
  readonly emptyFramesPerSecond: number;
  /** PRIORITY, WINDOW_UPDATE, unknown and other frames, with no requests or data between them (`control_flood`). */
  readonly controlFramesBurst: number;
  readonly controlFramesPerSecond: number;
  /** Bytes that a stream queues before `writable` becomes false. Anything written after that is still queued. */
  readonly streamQueueBytesMax: number;
  /**
   * Bytes of data that all streams of a connection may have waiting for the peer's windows, including 1 KiB of overhead
   * per stream. Above this, a server refuses new streams with REFUSED_STREAM (`send_queue`). Above half of it, a server
   * stops reading while its transport is blocked.
   */
  readonly connectionQueueBytesMax: number;
  /**
   * Bytes of frames waiting for a blocked transport. Above this, a server stops reading from the peer. At sixteen times
   * this, a client gives up the connection (`output_overflow`).
   */
  readonly outputBytesMax: number;
  /** Time limit for the preface and the first SETTINGS to arrive (`handshake_timeout`). */
  readonly handshakeTimeoutMs: number;
  /** Time limit for a header block to be complete (`header_block_timeout`). */
  readonly headerBlockTimeoutMs: number;
  /** The transport must accept some output within this time while any is waiting (`slow_read`). */
  readonly writeStallTimeoutMs: number;
  /**
   * A stream whose data has waited this long for the peer's window is reset with ENHANCE_YOUR_CALM (`window_stall`).
   * Otherwise a peer that never opens its window would hold the queue forever.
   */
  readonly windowStallTimeoutMs: number;
  /** How long a peer that has closed its sending half can still receive the responses to its requests. */
  readonly halfClosedTimeoutMs: number;
  /**
   * How long the peer may take to close the connection after a GOAWAY for an error, so that it can still read the
   * reason.
   */
  readonly lingerMs: number;
}

const kib = 1024;
const mib = 1024 * 1024;

/** The default limits, with the reason for each number. */
export const defaultLimits: Http2Limits = {
  // RFC 9113 section 6.5.2 recommends at least 100; a gRPC client multiplexes everything over one connection.
  concurrentStreamsMax: 1000,
  // The smallest value allowed. With larger frames, one stream would only delay the others for longer.
  frameBytesMax: 16 * kib,
  // Many times more than tokens and tracing metadata need.
  headerListBytesMax: 64 * kib,
  // An encoded block is never longer than the list it contains.
  headerBlockBytesMax: 64 * kib,
  // 64 KiB take five frames of 16 KiB. Four times that leaves room for peers that send smaller frames.
  continuationFramesMax: 20,
  // The initial value of RFC 9113, which peers use until they have seen our SETTINGS.
  headerTableBytesMax: 4 * kib,
  // A message of etcd's default maximum size (1.5 MiB) does not have to wait for a WINDOW_UPDATE.
  streamWindowBytes: 2 * mib,
  // Eight streams can fill their windows before senders have to wait for one another.
  connectionWindowBytes: 16 * mib,
  // A client with a bug may repeat it on every stream of a full connection.
  resetsBurst: 1000,
  resetsPerSecond: 100,
  // gRPC clients ping once per round trip while they measure bandwidth, but data flows between those pings.
  pingsBurst: 200,
  pingsPerSecond: 20,
  // Real peers change their settings a few times per connection.
  settingsBurst: 100,
  settingsPerSecond: 10,
  // Legal but useless.
  emptyFramesBurst: 100,
  emptyFramesPerSecond: 10,
  // A client that reads large responses may send two window updates per DATA frame. Sending data refills the bucket.
  controlFramesBurst: 10_000,
  controlFramesPerSecond: 1000,
  // Four DATA frames, enough to keep the transport busy while the writer wakes up.
  streamQueueBytesMax: 64 * kib,
  // Sixty-four answers of etcd's largest default message at once.
  connectionQueueBytesMax: 128 * mib,
  // About ten thousand small responses.
  outputBytesMax: mib,
  // Several round trips on a bad link.
  handshakeTimeoutMs: 10_000,
  headerBlockTimeoutMs: 10_000,
  // TCP retransmits at growing intervals. This is long enough not to drop a link that has just recovered.
  writeStallTimeoutMs: 60_000,
  // Long enough for five minutes in a debugger. After that, a watcher can resume from a revision.
  windowStallTimeoutMs: 300_000,
  // Scripts that send a request and close their sending half expect a single reply, not a stream.
  halfClosedTimeoutMs: 5000,
  // One or two round trips, enough for the peer to read why it was disconnected.
  lingerMs: 1000,
};

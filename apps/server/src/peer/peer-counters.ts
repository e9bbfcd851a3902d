import { exponentialBounds, Histogram } from '@quorate/ports';

// Bounds are etcd's, in seconds.
const roundTripBounds = exponentialBounds(0.0001, 2, 16);
const snapshotBounds = exponentialBounds(0.1, 2, 10);

/** Counters and durations for one peer; read when metrics are scraped. */
export class PeerCounters {
  sentBytes = 0;
  sentFailures = 0;
  receivedBytes = 0;
  receivedFailures = 0;
  /** How often the peer became unreachable. */
  disconnections = 0;
  /** Round trips of probes, in seconds. */
  readonly roundTrips = new Histogram(roundTripBounds);
  /**
   * The shorter round trip of the last two probes, in seconds; infinite if both have failed. Undefined until the peer
   * has been connected for two of them.
   */
  probeSeconds: number | undefined;
  snapshotsSent = 0;
  snapshotSendFailures = 0;
  snapshotSendsInFlight = 0;
  /** Durations of successful transfers, in seconds. */
  readonly snapshotSends = new Histogram(snapshotBounds);
  snapshotsReceived = 0;
  snapshotReceiveFailures = 0;
  snapshotReceivesInFlight = 0;
  readonly snapshotReceives = new Histogram(snapshotBounds);
}

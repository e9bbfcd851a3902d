import { formatGoDuration } from '@quorate/go-text';
import type { Clock, Logger, Timer } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { PeerHttp } from '../http/peer-request.ts';
import { ask, textOf } from '../http/peer-response.ts';
import { type PeerIdentity, requestHeaders } from '../identity/peer-identity.ts';
import type { PeerActivity } from '../peer-activity.ts';
import type { PeerCounters } from '../peer-counters.ts';
import type { PeerUrls } from '../peer-urls.ts';

const intervalMs = 4000;

/** Clock difference in milliseconds above which operators are warned, because it disturbs leases and certificates. */
const driftMsMax = 1000;

/** Makes a probe larger than a packet, so that it fails on a link that passes only small ones. Proxies allow 8 KB. */
const padding = { 'X-Padding': '0'.repeat(4000) };

const responseLimits = { bytesMax: 4096, timeoutMs: 5000 };

/** etcd's name for the connections used by probes, as opposed to those for snapshots. */
const roundTripperName = 'ROUND_TRIPPER_RAFT_MESSAGE';

export interface ProberOptions {
  readonly peerId: bigint;
  readonly identity: PeerIdentity;
  readonly urls: PeerUrls;
  readonly http: PeerHttp;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly activity: PeerActivity;
  readonly counters: PeerCounters;
}

/** Regularly asks a peer for its time, to measure the round trip and the difference between the clocks. */
export class Prober {
  readonly #options: ProberOptions;
  #timer: Timer | undefined;
  #stopped = false;
  #roundTripMs = 0;
  #earlierSeconds: number | undefined;

  constructor(options: ProberOptions) {
    this.#options = options;
  }

  start(delayMs = intervalMs): void {
    this.#timer = this.#options.clock.setTimer(delayMs, () => {
      void this.#probe().finally(() => {
        // It takes two probes to judge a link, and `doctor` waits for that.
        const isFirst = this.#earlierSeconds !== undefined && this.#options.counters.probeSeconds === undefined;
        if (!this.#stopped) this.start(isFirst ? 0 : intervalMs);
      });
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #probe(): Promise<void> {
    const { clock, counters, peerId, logger } = this.#options;
    const fields = () => ({
      'round-tripper-name': roundTripperName,
      'remote-peer-id': hexId(peerId),
      rtt: formatGoDuration(this.#roundTripMs),
    });
    try {
      const startedMs = clock.monotonicMs();
      const peerMs = await this.#askTime();
      this.#roundTripMs = clock.monotonicMs() - startedMs;
      counters.roundTrips.observe(this.#roundTripMs / 1000);
      this.#note(this.#roundTripMs / 1000);
      const driftMs = clock.wallMs() - peerMs - this.#roundTripMs / 2;
      if (Math.abs(driftMs) <= driftMsMax) return;
      logger.warn('prober found high clock drift', { ...fields(), 'clock-drift': formatGoDuration(driftMs) });
    } catch (error) {
      this.#note(Number.POSITIVE_INFINITY);
      if (!this.#stopped) logger.warn('prober detected unhealthy status', { ...fields(), error });
    }
  }

  #note(seconds: number): void {
    const { activity, counters } = this.#options;
    const latest = activity.sinceMs === undefined ? undefined : seconds;
    const earlier = this.#earlierSeconds;
    counters.probeSeconds = latest === undefined || earlier === undefined ? undefined : Math.min(latest, earlier);
    this.#earlierSeconds = latest;
  }

  /** Resolves with the peer's time, in milliseconds since the epoch. */
  async #askTime(): Promise<number> {
    const { urls, http, identity } = this.#options;
    const baseUrl = urls.current;
    if (baseUrl === undefined) throw new Error('the peer has no URL');
    const headers = { ...requestHeaders(identity), ...padding };
    const response = await ask(http, { baseUrl, path: '/raft/probing', method: 'GET', headers }, responseLimits);
    if (response.status !== 200) throw new Error(`got unexpected HTTP status code ${response.status} from ${baseUrl}`);
    const { Now: now = '' } = JSON.parse(textOf(response)) as { Now?: string };
    const timeMs = Date.parse(now);
    if (Number.isNaN(timeMs)) throw new Error(`${baseUrl} did not report its time`);
    return timeMs;
  }
}

import type { Call } from '@quorate/grpc-server';
import type { Member, MemberMeasures, MemberOptions, PeerTransport } from '@quorate/member';
import { type Clock, type Logger, RepeatedWarning } from '@quorate/ports';
import type { Tracing } from '@quorate/tracing';
import type { TracingSettings } from '../config/server-config.ts';
import { TracedCall } from './traced-call.ts';
import { tracedLog, tracedTransport } from './traced-replication.ts';
import { WriteSteps } from './write-steps.ts';

/** Time limit for sending the last spans to the collector when a member stops, in milliseconds. */
const closeMsMax = 1000;

/**
 * Traces a member's work for its clients (`--enable-distributed-tracing`). It wraps the parts of a member from outside,
 * so they are unchanged if tracing is off.
 */
export class MemberTracing {
  readonly #tracing: Tracing;
  readonly #clock: Clock;
  readonly #steps: WriteSteps;

  private constructor(tracing: Tracing, clock: Clock) {
    this.#tracing = tracing;
    this.#clock = clock;
    this.#steps = new WriteSteps(clock);
  }

  /** Rejects if the tracing package is not installed. */
  static async open(settings: TracingSettings, clock: Clock, logger: Logger): Promise<MemberTracing> {
    const lost = new RepeatedWarning((count, last) =>
      logger.warn('failed to send traces to the collector; they were discarded', { ...last, count }),
    );
    const { openTracing } = await loadTracing();
    const onFailure = (error: Error) => lost.add({ address: settings.address, error: error.message });
    const tracing = openTracing({ ...settings, clock, onFailure });
    const { address, serviceName, instanceId, samplesPerMillion } = settings;
    logger.info('distributed tracing enabled', {
      address,
      'service-name': serviceName,
      'service-instance-id': instanceId,
      'sampling-rate': samplesPerMillion,
    });
    return new MemberTracing(tracing, clock);
  }

  transport(transport: PeerTransport): PeerTransport {
    return tracedTransport(transport, this.#steps, this.#clock);
  }

  log(measures: MemberMeasures): MemberOptions['wrapLog'] {
    return (log) => tracedLog(log, this.#steps, measures, this.#clock);
  }

  /** Begins the span of a call, named as by etcd's gRPC library. Undefined if the call is not sampled. */
  begin(call: Call, member: Member): TracedCall | undefined {
    const name = call.method.path.slice(1);
    const attributes = { 'rpc.system.name': 'grpc', 'rpc.method': name };
    const span = this.#tracing.begin(name, (field) => call.header(field), this.#clock.monotonicMs(), attributes);
    return span && new TracedCall(span, member, this.#steps, this.#clock);
  }

  async close(): Promise<void> {
    const { promise: tooLate, resolve } = Promise.withResolvers<void>();
    const timer = this.#clock.setTimer(closeMsMax, resolve);
    await Promise.race([this.#tracing.close().catch(() => {}), tooLate]);
    timer.cancel();
  }
}

/** OpenTelemetry is larger than the server, so it is in a separate package that only users of tracing need. */
/** Rejects if the optional package is not installed. */
export async function loadTracing(): Promise<typeof import('@quorate/tracing')> {
  try {
    return await import('@quorate/tracing');
  } catch (cause) {
    const { code = '' } = cause as NodeJS.ErrnoException;
    if (!code.endsWith('MODULE_NOT_FOUND')) throw cause;
    throw new Error(
      '--enable-distributed-tracing needs the package @quorate/tracing: install it beside @quorate/server (npm install @quorate/tracing)',
      { cause },
    );
  }
}

import { adviceOf } from '@quorate/diagnosis/conditions';
import type { Member } from '@quorate/member';
import { type Clock, type Logger, Periodic } from '@quorate/ports';
import { gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Members that start together have connected by then, in milliseconds. */
const lookMs = 4_000;

type Feature = keyof Member['suspendedFeatures'];

/** Reports the settings that have no effect for the sake of etcd members. */
export class SuspendedFeatures implements MetricGroup {
  readonly families: MetricGroup['families'] = [
    gauges('quorate_feature_suspended', '1 while a setting has no effect for the sake of etcd members.', () =>
      Array.from(this.#reported, ([feature, isSuspended]) => [{ feature }, Number(isSuspended)]),
    ),
  ];
  readonly #member: Pick<Member, 'suspendedFeatures'>;
  readonly #logger: Logger;
  readonly #periodic: Periodic;
  readonly #reported: Map<Feature, boolean>;

  constructor(member: Pick<Member, 'suspendedFeatures'>, clock: Clock, logger: Logger) {
    this.#member = member;
    this.#logger = logger;
    this.#periodic = new Periodic(clock);
    this.#reported = new Map(Object.keys(member.suspendedFeatures).map((feature) => [feature as Feature, false]));
  }

  start(): void {
    this.#periodic.every(lookMs, () => this.#look());
  }

  stop(): void {
    this.#periodic.stop();
  }

  #look(): void {
    for (const [feature, wasSuspended] of this.#reported) {
      const isSuspended = this.#member.suspendedFeatures[feature];
      if (isSuspended === wasSuspended) continue;
      this.#reported.set(feature, isSuspended);
      const fields = { feature, 'what-to-do': adviceOf(`hint/${feature}`) };
      if (isSuspended) this.#logger.warn('a feature is off for the sake of etcd members', fields);
      else this.#logger.info('a feature is on again', { feature });
    }
  }
}

import { LeaseLostError } from '@quorate/client';
import type { Application } from './application.ts';

interface Followed {
  readonly application: Application;
  readonly key: string;
  /** The revision at which the key was written. */
  readonly revision: number;
  firedMs: number;
}

/** Checks the signals of leases, and of what depends on one. */
export class LeaseSignals {
  #followed: Followed[] = [];

  /** Follows a signal that has to fire before a key is deleted with its lease. */
  follow(application: Application, signal: AbortSignal, key: string, revision: number): void {
    if (signal.aborted) return;
    const followed = { application, key, revision, firedMs: Number.POSITIVE_INFINITY };
    this.#followed.push(followed);
    const { isCalm } = application;
    signal.addEventListener('abort', () => {
      followed.firedMs = application.nowMs;
      application.tell(() => `the signal of ${key} fires: ${signal.reason}`);
      if (isCalm && signal.reason instanceof LeaseLostError) {
        application.broke('a lease is kept without faults', `${key}: ${signal.reason.message}`);
      }
    });
  }

  /** A process that was paused when the key was deleted has to know as soon as it runs again. */
  check(): void {
    this.#followed = this.#followed.filter(({ application, key, revision, firedMs }) => {
      const { history, nowMs } = application;
      const deletion = history.changesOf(key).find(({ isDelete, modRevision }) => isDelete && modRevision > revision);
      const deletedMs = deletion && history.at(deletion.modRevision)?.firstAppliedMs;
      const dueMs = application.awakeFrom(deletedMs ?? Number.POSITIVE_INFINITY) + 1e-3;
      if (Math.min(firedMs, nowMs) > dueMs) {
        application.broke(
          'a signal comes before the lease expires',
          `${key} was deleted at ${deletedMs?.toFixed()} ms`,
        );
      }
      return firedMs > nowMs;
    });
  }
}

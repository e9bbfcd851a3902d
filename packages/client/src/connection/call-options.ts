import type { OptionNames } from '@quorate/go-text';

/** Options that every call accepts. */
export interface CallOptions {
  /**
   * Aborts the call. A write that was already sent may still have been executed; see `mayHaveExecuted` on the error.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * Time limit for the call including its retries, in milliseconds. Defaults to the client's `callTimeoutMs`.
   * `Infinity` for no limit.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How long to wait for a connected endpoint, in milliseconds. Defaults to the client's `connectTimeoutMs`, and
   * without one to the call's own time limit.
   */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * Declares that executing the call twice does no harm. It is then retried even if an earlier attempt may have been
   * executed.
   */
  readonly idempotent?: boolean | undefined;
  /** Send the call to this endpoint only, e.g. `http://10.0.0.1:2379`. It need not be one of the client's endpoints. */
  readonly endpoint?: string | undefined;
  /** Fail at once with `no-leader` if the contacted member has no leader. On by default for streams. */
  readonly requireLeader?: boolean | undefined;
}

/** Options for opening a stream. */
export interface StreamOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
  readonly connectTimeoutMs?: number | undefined;
  readonly endpoint?: string | undefined;
  readonly requireLeader: boolean;
  /** Whether the caller opens the stream again when it ends. It is told soon if no endpoint can be reached. */
  readonly isReopened?: boolean | undefined;
}

const route = { signal: true, timeoutMs: true, connectTimeoutMs: true, endpoint: true, requireLeader: true } as const;
export const callOptionNames = { ...route, idempotent: true } satisfies OptionNames<CallOptions>;
export const streamOptionNames = { ...route, isReopened: true } satisfies OptionNames<StreamOptions>;
const callNames = Object.keys(callOptionNames) as (keyof CallOptions)[];

/** The options that every call takes, without the others. */
export function callOptionsIn(options: CallOptions): CallOptions {
  const found: Record<string, unknown> = {};
  for (const name of callNames) if (options[name] !== undefined) found[name] = options[name];
  return found;
}

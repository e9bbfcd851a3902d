import { useCallback, useEffect, useState } from 'preact/hooks';
import { loginCount } from '../gateway/session.ts';

/** The result of a request. The last value remains while the next one loads. */
export interface RequestState<Value> {
  readonly value: Value | undefined;
  readonly error: Error | undefined;
  readonly isLoading: boolean;
  /** Repeats the request. */
  readonly reload: () => void;
}

/**
 * Sends a request when a component appears, and again whenever one of `dependencies` changes or the user logs
 * in. An outdated request is cancelled and its response ignored.
 */
export function useResponse<Value>(
  ask: (signal: AbortSignal) => Promise<Value>,
  dependencies: readonly unknown[],
): RequestState<Value> {
  const [state, setState] = useState<{ value?: Value; error?: Error; isLoading: boolean }>({ isLoading: true });
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    const outdated = new AbortController();
    setState(({ value }) => ({ ...(value !== undefined && { value }), isLoading: true }));
    ask(outdated.signal).then(
      (value) => {
        if (!outdated.signal.aborted) setState({ value, isLoading: false });
      },
      (error: Error) => {
        if (!outdated.signal.aborted) setState({ error, isLoading: false });
      },
    );
    return () => outdated.abort();
  }, [...dependencies, attempt, loginCount.value]);
  const reload = useCallback(() => setAttempt((count) => count + 1), []);
  return { value: state.value, error: state.error, isLoading: state.isLoading, reload };
}

import { type ServerErrorCode, serverErrors } from '@quorate/protocol';

/**
 * The model refuses a request, which changes nothing. It is no Error, whose stack would take most of the model's time.
 */
export class Refusal {
  readonly code: ServerErrorCode;

  constructor(code: ServerErrorCode) {
    this.code = code;
  }
}

/** The code with which the model refuses an action; undefined if it does not. */
export function refusalOf(action: () => unknown): ServerErrorCode | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

const codes = new Map<string, ServerErrorCode>(
  Object.entries(serverErrors).map(([code, [, text]]) => [text, code as ServerErrorCode]),
);

/** Recognises one of etcd's errors by its text, as clients do. */
export function codeOf(error: unknown): ServerErrorCode | undefined {
  return error instanceof Error ? codes.get(error.message) : undefined;
}

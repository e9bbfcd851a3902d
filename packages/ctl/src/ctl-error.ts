/** etcd's exit codes. */
export const exitCode = {
  ok: 0,
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  inputOutput: 6,
  badArguments: 128,
} as const;

/** An error that ends the command. Its message is printed to standard error after `Error: `. */
export class CtlError extends Error {
  readonly exitCode: number;
  /** What to try next. `etcdctl` and `etcdutl` do not show it. */
  readonly hint: string | undefined;

  constructor(exitCode: number, message: string, hint?: string) {
    super(message);
    this.name = 'CtlError';
    this.exitCode = exitCode;
    this.hint = hint;
  }
}

/** Invalid arguments: exit code 128. */
export function badArguments(message: string, hint?: string): CtlError {
  return new CtlError(exitCode.badArguments, message, hint);
}

/** Whether the server does not have the method that was called. */
export function isUnimplemented(error: unknown): boolean {
  return error instanceof CtlError && error.message.includes('code = Unimplemented');
}

/** An error that the output has already named. etcd's tools repeat it, and scripts may look for that. */
export function alreadySaid({ tool }: { readonly tool: { readonly showsHints: boolean } }, error: CtlError): CtlError {
  return tool.showsHints ? new CtlError(error.exitCode, '', error.hint) : error;
}

import { type ServerErrorCode, serverErrors } from './server-errors.ts';
import type { StatusCode } from './status-code.ts';

/**
 * A request was refused or could not be finished. Each part of a member that serves requests has a class of its own for
 * this, with codes that are stable names within it.
 */
export class RequestError<Code extends string = string> extends Error {
  readonly code: Code;
  /** The gRPC status that the client receives. */
  readonly grpcCode: StatusCode;

  /** The message is etcd's text for the `answer`, followed by the `detail` if there is one. */
  constructor(code: Code, response: ServerErrorCode, detail?: string, options?: ErrorOptions) {
    const [grpcCode, text] = serverErrors[response];
    super(detail === undefined ? text : `${text}: ${detail}`, options);
    this.code = code;
    this.grpcCode = grpcCode;
  }
}

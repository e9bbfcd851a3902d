import type { Metadata } from '../metadata/metadata.ts';
import type { Call, MethodName, Peer } from './call.ts';

/** Work on behalf of a call that continues after it ends. Same caller, but no deadline, and never cancelled. */
export class BackgroundCall implements Call {
  /** The call that it continues. */
  readonly origin: Call;
  readonly cancelled = false;
  readonly signal: AbortSignal = new AbortController().signal;

  constructor(call: Call) {
    this.origin = call;
  }

  get method(): MethodName {
    return this.origin.method;
  }

  get peer(): Peer {
    return this.origin.peer;
  }

  get metadata(): Metadata {
    return this.origin.metadata;
  }

  header(name: string): string | undefined {
    return this.origin.header(name);
  }

  remainingMs(): undefined {
    return undefined;
  }

  sendHeaders(): void {}

  setTrailers(): void {}
}

import { noteResponse, noteSilence } from './connection.ts';
import { endSession, knownPassword, needs, session, setSession } from './session.ts';

/** An error response, with gRPC's status code and etcd's message. */
export class GatewayError extends Error {
  override readonly name = 'GatewayError';
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** gRPC's code if the user's roles do not allow a request. */
export const permissionDenied = 7;

/** gRPC's code if no server answered. */
const unavailable = 14;
const deadlineExceeded = 4;

/** Default time limit of a call in milliseconds. It is longer than the server's own limit of 7 s. */
const timeoutMsDefault = 10_000;

export const codeStorage = 'quorate-code';

export interface CallOptions {
  /**
   * The id, in hexadecimal, of the member that should answer, or `leader`. Defaults to the one that serves this page.
   */
  readonly member?: string | undefined;
  readonly signal?: AbortSignal | undefined;
  /** 0 for no limit. */
  readonly timeoutMs?: number;
}

/** Calls a method of etcd's JSON gateway by its path below `/v3/`. Rejects with a `GatewayError`. */
export async function call<Answer>(path: string, request: object = {}, options: CallOptions = {}): Promise<Answer> {
  const response = await send(path, request, options);
  try {
    return (await response.json()) as Answer;
  } catch (error) {
    throw unreachable(error, options);
  }
}

/** Calls a method that streams its response, one message per line. Throws a `GatewayError`. */
export async function* messages<Answer>(
  path: string,
  request: object,
  options: CallOptions = {},
): AsyncGenerator<Answer, void, undefined> {
  const response = await send(path, request, { ...options, timeoutMs: 0 });
  if (response.body === null) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  // Join the chunks only when a line is complete: a line may be megabytes long and arrive in thousands of chunks.
  let pieces: string[] = [];
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      const lines = value.split('\n');
      for (const line of lines.slice(0, -1)) {
        const text = pieces.join('') + line;
        pieces = [];
        if (text.trim() !== '') yield resultOf<Answer>(JSON.parse(text));
      }
      pieces.push(lines.at(-1) as string);
    }
  } catch (error) {
    throw error instanceof GatewayError ? error : unreachable(error, options);
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}

function resultOf<Answer>(line: { readonly result?: Answer; readonly error?: ErrorBody }): Answer {
  if (line.error !== undefined) throw errorOf(line.error, 500);
  return (line.result ?? {}) as Answer;
}

/** Fetches plain text, such as the metrics. */
export async function fetchText(path: string, options: CallOptions = {}): Promise<string> {
  const response = await fetchFrom(path, { method: 'GET' }, options);
  if (!response.ok) throw new GatewayError(unavailable, `${path}: ${response.status} ${response.statusText}`);
  return response.text();
}

async function send(path: string, request: object, options: CallOptions, mayRenew = true): Promise<Response> {
  const token = session.value?.token;
  const response = await post(path, request, options);
  if (response.ok) return response;
  const error = await errorIn(response);
  if (error.message.includes('code that quoratectl printed')) {
    needs.value = 'code';
  } else if (wantsLogin(error)) {
    if (mayRenew && (await renewLogin(token))) return send(path, request, options, false);
    // Several requests may fail at once. The first one ends the session.
    if (token === session.value?.token) endSession(token === undefined ? undefined : reasonOf(error));
  }
  throw error;
}

async function post(path: string, request: object, options: CallOptions): Promise<Response> {
  const init = { method: 'POST', body: JSON.stringify(request) };
  const response = await fetchFrom(`v3/${path}`, init, options);
  if (response.ok || options.member !== undefined || !isLearnerRefusal(await errorIn(response.clone())))
    return response;
  // A learner refuses nearly everything, but it forwards requests.
  return fetchFrom(`v3/${path}`, init, { ...options, member: 'leader' });
}

async function errorIn(response: Response): Promise<GatewayError> {
  const text = await response.text().catch(() => '');
  try {
    const reply = JSON.parse(text) as ErrorBody & { readonly error?: string | ErrorBody };
    return errorOf(typeof reply.error === 'object' ? reply.error : reply, response.status);
  } catch {
    return new GatewayError(unavailable, `${response.status} ${text.trim() || response.statusText}`);
  }
}

let renewal: Promise<boolean> | undefined;

/** Logs in again with the known password, once for all requests whose token was rejected. */
async function renewLogin(rejectedToken: string | undefined): Promise<boolean> {
  const current = session.value;
  if (rejectedToken === undefined || current === undefined) return false;
  if (current.token !== rejectedToken) return true;
  renewal ??= authenticateAgain(current.name).finally(() => {
    renewal = undefined;
  });
  return renewal;
}

async function authenticateAgain(name: string): Promise<boolean> {
  const password = knownPassword();
  if (password === undefined) return false;
  const response = await post('auth/authenticate', { name, password }, {});
  if (!response.ok) return false;
  const { token } = (await response.json()) as { token: string };
  setSession({ name, token });
  return true;
}

async function fetchFrom(path: string, init: RequestInit, options: CallOptions): Promise<Response> {
  const { member, signal: given, timeoutMs = timeoutMsDefault } = options;
  const headers: Record<string, string> = { accept: 'application/json' };
  if (init.body !== undefined) headers['content-type'] = 'application/json';
  if (member !== undefined) headers['quorate-member'] = member;
  if (session.value !== undefined) headers.authorization = session.value.token;
  const code = sessionStorage.getItem(codeStorage);
  if (code !== null) headers['quorate-code'] = code;
  const signals = [given, timeoutMs > 0 ? AbortSignal.timeout(timeoutMs) : undefined].filter(
    (each) => each !== undefined,
  );
  try {
    const url = `../${path}`;
    const response = await fetch(url, { ...init, headers, signal: AbortSignal.any(signals), cache: 'no-store' });
    const isJson = /json/.test(response.headers.get('content-type') ?? '');
    // A proxy answers for a server that is gone, but not in JSON.
    if (/^v3\//.test(path) && [502, 503, 504].includes(response.status) && !isJson) noteSilence();
    // The other paths are answered by quoratectl console even if the cluster is gone.
    else if (/^v3\//.test(path)) noteResponse();
    return response;
  } catch (error) {
    // Anything else than an interruption means that there is no connection.
    if (error instanceof TypeError) noteSilence();
    throw unreachable(error, options);
  }
}

/** An error body of the gateway. All versions set `message`. Up to etcd 3.5, `error` may be set as well or instead. */
interface ErrorBody {
  readonly code?: number;
  readonly grpc_code?: number;
  readonly message?: string;
}

function errorOf(body: ErrorBody, status: number): GatewayError {
  const text = (body.message ?? `HTTP status ${status}`).replace(/^rpc error: code = \w+ desc = /, '');
  return new GatewayError(body.code ?? body.grpc_code ?? 2, text);
}

export function isLearnerRefusal({ message }: Error): boolean {
  return message.includes('not supported for learner');
}

function wantsLogin({ message }: GatewayError): boolean {
  return /user name is empty|invalid auth token|revision of auth store is old/.test(message);
}

/** Why the server no longer accepts a token. */
function reasonOf({ message }: GatewayError): string {
  return message.includes('revision of auth store is old')
    ? 'Users or roles have been changed.'
    : 'It has expired, or the password was changed.';
}

function unreachable(error: unknown, { timeoutMs = timeoutMsDefault }: CallOptions): GatewayError {
  if (error instanceof DOMException && error.name === 'TimeoutError') {
    return new GatewayError(deadlineExceeded, `no response within ${timeoutMs / 1000} s`);
  }
  return new GatewayError(unavailable, 'the server is not responding');
}

/** Whether the error may be caused by a lost quorum. */
export function lacksQuorum(error: Error): boolean {
  return error instanceof GatewayError && (error.code === unavailable || error.code === deadlineExceeded);
}

/** Whether the page itself cancelled a call. */
export function isAborted(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true;
}

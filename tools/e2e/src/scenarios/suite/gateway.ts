import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request as plain } from 'node:http';
import { request as secure } from 'node:https';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

/** A member, or anything else with a client URL. */
export interface Target {
  readonly endpoint: string;
}

/** Ample for whatever takes seconds on an idle machine. */
const patienceMs = 90_000;
/** A put that is lost with a leader fails only after seconds, which would count as part of the outage. */
const putMsMax = 5_000;

/** Repeats `attempt` until it neither throws nor returns false. Then fails with "no WHAT", and the last error. */
export async function eventually<T>(
  what: string,
  attempt: () => T | Promise<T>,
  msMax = patienceMs,
  pauseMs = 200,
): Promise<T> {
  let reason = '';
  for (const endMs = performance.now() + msMax; performance.now() < endMs; await sleep(pauseMs)) {
    try {
      const result = await attempt();
      if (result !== false) return result;
    } catch (error) {
      reason = `: ${error instanceof Error ? error.message : error}`;
    }
  }
  throw new Error(`no ${what} in ${msMax / 1000} s${reason}`);
}

/** One call of the JSON gateway, such as `kv/put`, on a new connection. Accepts any certificate. Rejects on errors. */
export function call<T = unknown>({ endpoint }: Target, path: string, body: object = {}, token?: string): Promise<T> {
  const headers = token === undefined ? {} : { authorization: token };
  const signal = AbortSignal.timeout(path === 'kv/put' ? putMsMax : patienceMs / 3);
  const options = { method: 'POST', agent: false, rejectUnauthorized: false, headers, signal };
  return new Promise((resolve, reject) => {
    const request = (endpoint.startsWith('https') ? secure : plain)(`${endpoint}/v3/${path}`, options, (response) => {
      text(response)
        .then((said) => (response.statusCode === 200 ? JSON.parse(said) : Promise.reject(new Error(said))))
        .then(resolve, reject);
    });
    request.on('error', reject).end(JSON.stringify(body));
  });
}

/** Waits until each of the members accepts connections from its peers. */
export async function listening(members: readonly { readonly host: string; readonly peerPort: number }[]) {
  for (const { host, peerPort } of members) {
    await eventually('peer port', () => {
      const socket = connect(peerPort, host);
      return once(socket, 'connect').finally(() => socket.destroy());
    });
  }
}

/** One attempt to put a key. */
export async function put(target: Target, key: string, value = key): Promise<void> {
  await call(target, 'kv/put', { key: btoa(key), value: btoa(value) });
}

/** One linearizable read. */
export async function get(target: Target, key: string): Promise<string | undefined> {
  const { kvs } = await call<{ kvs?: { value?: string }[] }>(target, 'kv/range', { key: btoa(key) });
  return kvs?.[0] && atob(kvs[0].value ?? '');
}

/** Waits until each of the targets has acknowledged a write of `key`. */
export async function writes(targets: readonly Target[], key = 'probe', msMax?: number): Promise<void> {
  await Promise.all(targets.map((each) => eventually(`write at ${each.endpoint}`, () => put(each, key), msMax)));
}

/** Waits until each of the targets serves reads, and expects it to have the keys. */
export async function holds(targets: readonly Target[], keys: readonly string[]): Promise<void> {
  for (const target of targets) {
    for (const key of keys) {
      const value = await eventually(`read at ${target.endpoint}`, () => get(target, key));
      assert.notEqual(value, undefined, `${target.endpoint} has lost ${key}`);
    }
  }
}

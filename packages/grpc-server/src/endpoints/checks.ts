import { hostTimerMsMax } from '@quorate/ports';
import { AlarmType } from '@quorate/protocol';
import { databaseDamagedPrefix } from '@quorate/protocol/conventions';
import type { EtcdBackend } from '../etcd/backend.ts';
import { type HttpHandler, methodNotAllowed, plainText } from '../http/http-message.ts';
import type { HttpRouter } from '../http/http-router.ts';

import type { EndpointsBackend } from './endpoints-backend.ts';

type Check = (signal: AbortSignal) => Promise<void>;
type Checks = ReadonlyMap<string, Check>;

/**
 * Serves `/livez` and `/readyz`, and a path below them for each check, as Kubernetes expects. `exclude=name` skips a
 * check. `verbose` lists the checks; a failed request always lists them.
 */
export function routeChecks(
  router: HttpRouter,
  backend: EtcdBackend,
  endpoints: EndpointsBackend,
  timeoutMs: number,
): void {
  const serializableRead: Check = (signal) => endpoints.probeRead(true, signal);
  const livez: Checks = new Map([['serializable_read', serializableRead]]);
  const readyz: Checks = new Map<string, Check>([
    ['data_corruption', async () => failOnCorruption(backend, endpoints)],
    ['serializable_read', serializableRead],
    ['linearizable_read', (signal) => endpoints.probeRead(false, signal)],
    ['non_learner', async () => failOnLearner(backend)],
  ]);
  for (const [type, checks] of [
    ['livez', livez],
    ['readyz', readyz],
  ] as const) {
    router.route(`/${type}`, checksHandler(type, checks, endpoints, timeoutMs));
    for (const [name, check] of checks) {
      router.route(`/${type}/${name}`, checksHandler(type, new Map([[name, check]]), endpoints, timeoutMs));
    }
  }
}

function checksHandler(
  type: 'livez' | 'readyz',
  checks: Checks,
  endpoints: EndpointsBackend,
  timeoutMs: number,
): HttpHandler {
  return async (request) => {
    if (request.method !== 'GET') return methodNotAllowed('GET');
    const excluded = new Set(request.query.getAll('exclude'));
    const signal = AbortSignal.any([request.signal, AbortSignal.timeout(Math.min(timeoutMs, hostTimerMsMax))]);
    let lines = '';
    let passed = true;
    for (const [name, check] of checks) {
      if (excluded.has(name)) continue;
      const failure = await failureOf(check, signal);
      endpoints.onCheck?.(type, name, failure === undefined);
      lines += failure === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${failure}\n`;
      passed &&= failure === undefined;
    }
    if (!passed) return plainText(503, `${lines}\n`);
    return plainText(200, request.query.has('verbose') ? `${lines}ok\n` : 'ok\n');
  };
}

async function failureOf(check: Check, signal: AbortSignal): Promise<string | undefined> {
  try {
    await check(signal);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function failOnCorruption(backend: EtcdBackend, endpoints: EndpointsBackend): void {
  const damage = endpoints.damage?.();
  if (damage !== undefined) throw new Error(`${databaseDamagedPrefix}${damage}`);
  if (backend.maintenance.alarms().some(({ alarm }) => alarm === AlarmType.Corrupt)) {
    throw new Error('alarm activated: CORRUPT');
  }
}

function failOnLearner(backend: EtcdBackend): void {
  if (backend.member.isLearner()) throw new Error('not supported for learner');
}

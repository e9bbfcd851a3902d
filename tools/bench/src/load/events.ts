import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeAtEnd } from '../process/clean-up.ts';
import { runProcess } from '../process/run-process.ts';
import type { ClientUrl } from '../servers/etcd-call.ts';
import { loadResultOf } from './generator.ts';
import { buildGoProgram } from './go-program.ts';
import type { LoadPlan } from './h2load.ts';
import { LoadError, type LoadResult } from './load-result.ts';

/** Puts a second. Random keys must not be written faster than either server can sync them. */
const rates = { same: 5, own: 500 };

/** Opens connections with one watch each, on the same key or each on its own, and measures the delay of events. */
export async function runEvents(
  endpoint: ClientUrl,
  keys: 'same' | 'own',
  { shape, warmUpSeconds, seconds, cpus }: LoadPlan,
): Promise<LoadResult> {
  const { protocol, port } = new URL(endpoint);
  if (protocol !== 'http:') throw new LoadError('the loads "events" have no TLS');
  const directory = mkdtempSync(join(tmpdir(), 'quorate-bench-events-'));
  const remove = removeAtEnd(directory);
  try {
    const program = await buildGoProgram('events', directory);
    const options = [`-port=${port}`, `-connections=${shape.connections}`, `-own=${keys === 'own'}`];
    const times = [`-rate=${rates[keys]}`, `-warm-up=${warmUpSeconds}s`, `-duration=${seconds}s`];
    return loadResultOf(`events, ${keys}`, await runProcess(program, [...options, ...times], { cpus }));
  } finally {
    remove();
  }
}

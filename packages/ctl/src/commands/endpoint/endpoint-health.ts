import { formatGoDuration, goQuote } from '@quorate/go-text';
import { AlarmAction, AlarmRequest, AlarmTypeTable, RangeRequest, services } from '@quorate/protocol';
import { databaseDamagedPrefix } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster, chosenEndpoints } from '../../connection/cluster.ts';
import { alreadySaid, CtlError, exitCode } from '../../ctl-error.ts';
import { field } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';

interface Health {
  readonly endpoint: string;
  readonly isHealthy: boolean;
  readonly took: string;
  readonly error: string;
  readonly hint: string | undefined;
}

/** `endpoint health`: checks that every endpoint can serve a linearizable read. */
export async function endpointHealth(context: CommandContext): Promise<number> {
  using cluster = await Cluster.connect(context);
  const endpoints = await chosenEndpoints(cluster, context.flags.bool('cluster'));
  const healths = await Promise.all(endpoints.map((endpoint) => checkEndpoint(cluster, endpoint)));
  const isSimple = context.flags.string('write-out') === 'simple';
  if (!isSimple) await print(context, healthPrintout(healths));
  else for (const health of healths) context.io[health.isHealthy ? 'stdout' : 'stderr'].write(`${sentence(health)}\n`);
  if (healths.every(({ isHealthy }) => isHealthy)) return exitCode.ok;
  const hints = healths.flatMap(({ hint }) => hint ?? []);
  const failure = new CtlError(exitCode.error, 'unhealthy cluster', hints.length > 0 ? hints.join('\n') : undefined);
  throw isSimple ? alreadySaid(context, failure) : failure;
}

async function checkEndpoint(cluster: Cluster, endpoint: string): Promise<Health> {
  const startMs = performance.now();
  const done = (isHealthy: boolean, error = '', hint?: string): Health => ({
    endpoint,
    isHealthy,
    took: formatGoDuration(performance.now() - startMs),
    error,
    hint,
  });
  try {
    const request = RangeRequest.create({ key: Buffer.from('health') });
    await cluster.read(services['etcdserverpb.KV'].Range, request, { endpoint });
  } catch (error) {
    if (!(error instanceof CtlError)) throw error;
    // A member checks permissions only after the quorum has confirmed the read, so this error also proves that it is
    // healthy.
    if (error.message !== 'etcdserver: permission denied') return done(false, error.message, error.hint);
  }
  const problem = (await alarmsOf(cluster, endpoint)) || (await damageOf(cluster, endpoint));
  return problem === '' ? done(true) : done(false, problem);
}

/** Empty if the member reports no damage, or does not tell this user its status. */
async function damageOf(cluster: Cluster, endpoint: string): Promise<string> {
  try {
    const { errors } = await cluster.read(services['etcdserverpb.Maintenance'].Status, {}, { endpoint });
    return errors.find((text) => text.startsWith(databaseDamagedPrefix)) ?? '';
  } catch (error) {
    if (!(error instanceof CtlError)) throw error;
    return '';
  }
}

async function alarmsOf(cluster: Cluster, endpoint: string): Promise<string> {
  try {
    const request = AlarmRequest.create({ action: AlarmAction.Get });
    const { alarms } = await cluster.read(services['etcdserverpb.Maintenance'].Alarm, request, { endpoint });
    if (alarms.length === 0) return '';
    // etcd's tools print a space after the last alarm too.
    return `Active Alarm(s): ${alarms.map(({ alarm }) => `${AlarmTypeTable.names.get(alarm) ?? 'UNKNOWN'} `).join('')}`;
  } catch (error) {
    if (!(error instanceof CtlError)) throw error;
    return 'Unable to fetch the alarm list';
  }
}

function sentence({ endpoint, isHealthy, took, error }: Health): string {
  return isHealthy
    ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
    : `${endpoint} is unhealthy: failed to commit proposal: ${error}`;
}

function healthPrintout(healths: readonly Health[]): Printout {
  return {
    simple: (out) => {
      for (const health of healths) out.line(sentence(health));
    },
    fields: (out) => {
      for (const { endpoint, isHealthy, took, error } of healths) {
        field(out, 'Endpoint', goQuote(endpoint));
        field(out, 'Health', isHealthy);
        field(out, 'Took', took);
        field(out, 'Error', error);
        out.line();
      }
    },
    json: () =>
      healths.map(({ endpoint, isHealthy, took, error }) => ({
        endpoint,
        health: isHealthy,
        took,
        ...(error === '' ? {} : { error }),
      })),
    table: () => ({
      headings: ['Endpoint', 'Health', 'Took', 'Error'],
      rows: healths.map(({ endpoint, isHealthy, took, error }) => [endpoint, String(isHealthy), took, error]),
    }),
  };
}

import type { KubernetesFigures } from '../scenarios/measure-kubernetes.ts';
import type { SideName } from '../servers/server-program.ts';
import { median } from '../statistics/median.ts';
import type { Measurement } from './measurement.ts';
import { ratioText } from './number-text.ts';
import { layOut } from './table.ts';

/** A row's title, and the names of the figures that it adds up. */
type Row = readonly [title: string, ...names: string[]];

const phasesWithAllMembers = [
  ...['load', 'steady', 'compact', 'lists', 'defrag', 'most-pods', 'most-leases'],
  ...['warm', 'most-pods-warm', 'steady-warm'],
];

/** These figures show the worst round, which a median would hide. */
const worstCase = /\/(failed|longest write)$/;

const rows: readonly Row[] = [
  ['pod updates a second, at full load', 'most-pods/pod write/rate'],
  ['members’ CPU per pod update there, ms', 'most-pods/pod write/cpu'],
  ['  serial part at the busiest member, µs', 'most-pods/pod write/serial'],
  ['  estimated ceiling with cores to spare, a second', 'most-pods/pod write/ceiling'],
  ['delay of pod events there, p99, ms', 'most-pods/pod event/p99'],
  ['pod updates a second, after 100,000 of them', 'most-pods-warm/pod write/rate'],
  ['members’ CPU per pod update there, ms', 'most-pods-warm/pod write/cpu'],
  ['  serial part at the busiest member, µs', 'most-pods-warm/pod write/serial'],
  ['lease updates a second, at full load', 'most-leases/lease write/rate'],
  ['members’ CPU per lease update there, ms', 'most-leases/lease write/cpu'],
  ['  serial part at the busiest member, µs', 'most-leases/lease write/serial'],
  ['  estimated ceiling with cores to spare, a second', 'most-leases/lease write/ceiling'],
  ['members’ CPU at a steady 300 writes/s, cores', 'steady/cores'],
  ['latency of pod updates there, p99, ms', 'steady/pod write/p99'],
  ['a member’s anonymous memory there, MiB', 'steady/peak'],
  ['the same after 100,000 updates, MiB', 'steady-warm/peak'],
  ['the same during three full lists, MiB', 'lists/peak'],
  ['three full lists at once, s', 'lists/seconds'],
  ['latency of pod updates during a compaction, p99, ms', 'compact/pod write/p99'],
  ['defragmentation, ms', 'defrag/defragment/median'],
  ['a member that was down for 10 s serves again, ms', 'restart/return/median'],
  ['a replaced member serves again, ms', 'replace/return/median'],
  ['failed requests while all members run', ...phasesWithAllMembers.map((phase) => `${phase}/failed`)],
  ['failed requests in a failover', 'failover/failed'],
];

/** The steps that are timed with `--gigabytes`: their titles, phases and times. */
const sizeRows: readonly Row[] = [
  ['restart', 'restart', 'return'],
  ['compaction on all members', 'compact', 'compaction'],
  ['defragmentation', 'defrag', 'defragment'],
  ['adding a member', 'replace', 'return'],
  ['snapshot', 'snapshot', 'snapshot'],
  ['its restore', 'restore', 'restore'],
  ['repair', 'repair', 'return'],
  ['base backup', 'backup', 'backup'],
  ['its restore', 'restore-backup', 'restore'],
].flatMap(([title, phase, time]): Row[] => [
  [`${title}, ms`, `${phase}/${time}/median`],
  ['  longest write, ms', `${phase}/longest write`],
  ['  failed requests', `${phase}/failed`],
  ['  a member’s anonymous memory, MiB', `${phase}/peak`],
]);

const quietRows: readonly Row[] = [
  ...['started', 'warm', 'aged'].flatMap((phase): Row[] => [
    [`${phase}: put at the leader, median, ms`, `${phase}/leader put/median`],
    ['  p99, ms', `${phase}/leader put/p99`],
    [`${phase}: put at a follower, median, ms`, `${phase}/follower put/median`],
    ['  p99, ms', `${phase}/follower put/p99`],
    [`${phase}: until both followers’ watchers have it, p99, ms`, `${phase}/watched put/p99`],
  ]),
  ['members’ CPU at rest, ms a second', 'rest/cpu'],
];

type Round = Extract<Measurement, { kind: 'kubernetes' }>;

/** The medians of the rounds under Kubernetes' load and in a quiet cluster. Phases that did not run have no rows. */
export function kubernetesTable(measurements: readonly Measurement[]): string {
  const rounds = measurements.filter((measurement) => measurement.kind === 'kubernetes');
  const tables = [...Map.groupBy(rounds, ({ scenario }) => scenario)].map(([name, own]) => {
    if (name !== 'kubernetes') return tableOf(name, quietRows, own);
    const gigabytes = own[0]?.figures.gigabytes;
    return gigabytes ? tableOf(`with ${gigabytes} GB`, sizeRows, own) : tableOf('under Kubernetes’ load', rows, own);
  });
  return tables.join('\n\n');
}

function tableOf(heading: string, shown: readonly Row[], rounds: readonly Round[]): string {
  const lines = shown.flatMap(([title, ...names]) => {
    const middle = (wanted: SideName) => {
      const values = rounds.flatMap(({ side, figures }) => (side === wanted ? (sum(figures, names) ?? []) : []));
      if (values.length === 0) return undefined;
      return names.some((name) => worstCase.test(name)) ? Math.max(...values) : median(values);
    };
    const [ours, theirs] = [middle('quorate'), middle('etcd')];
    if (ours === undefined && theirs === undefined) return [];
    return [[title, text(ours), text(theirs), ratioText(ours !== undefined && theirs ? ours / theirs : undefined)]];
  });
  return lines.length === 0 ? '' : layOut([[heading, 'quorate', 'etcd', 'ratio'], ...lines], 1);
}

function sum(figures: KubernetesFigures, names: readonly string[]): number | undefined {
  const values = names.flatMap((name) => figures[name] ?? []);
  return values.length === 0 ? undefined : values.reduce((total, value) => total + value);
}

function text(value: number | undefined): string {
  return value?.toLocaleString('en', { maximumFractionDigits: value < 10 ? 2 : 0 }) ?? '';
}

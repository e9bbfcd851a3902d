import { keyText } from '@quorate/go-text';
import type { ActivityCaller, KeyUsage } from '@quorate/protocol';
import { weightOf } from '@quorate/protocol/conventions';
import type { Activity, Period } from '../activity/activity.ts';
import type { Load } from '../activity/load.ts';
import { keyBytesMax } from '../activity/request-keys.ts';
import { shownMax, TopTotals } from '../activity/top-totals.ts';
import { counters, gauges, type Labels } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

type UserCount = 'requests' | 'receivedBytes' | 'sentBytes' | 'seconds';
type PrefixCount = 'reads' | 'writes' | 'receivedBytes' | 'sentBytes';
type Size = 'keys' | 'liveBytes' | 'historyBytes';

/** The metrics of `--metrics-names`: the busiest users and prefixes, and the largest prefixes, at most 20 of each. */
export function nameMetrics(activity: Activity, largest: () => readonly Pick<KeyUsage, 'name' | Size>[]): MetricGroup {
  const users = new TopTotals<Labels, UserCount>();
  const prefixes = new TopTotals<Labels, PrefixCount>();
  activity.onPeriod = (period) => {
    for (const [caller, { requests, receivedBytes, sentBytes, timeMs, cost }] of loadsOf(period)) {
      users.add(userLabels(caller), { requests, receivedBytes, sentBytes, seconds: timeMs / 1000 }, cost);
    }
    for (const { prefix, reads, writes, receivedBytes, sentBytes } of period.prefixes.entries()) {
      const weight = weightOf(reads + writes, receivedBytes + sentBytes);
      prefixes.add({ prefix: keyText(prefix) }, { reads, writes, receivedBytes, sentBytes }, weight);
    }
    users.endPeriod();
    prefixes.endPeriod();
  };
  const ofUsers = (count: UserCount) => () => users.top.map(({ name, counts }) => [name, counts[count]] as const);
  const ofPrefixes = (count: PrefixCount) => () =>
    prefixes.top.map(({ name, counts }) => [name, counts[count]] as const);
  const sizes = (size: Size) => () => {
    // Long prefixes may be the same once they are cut, and a series must not appear twice.
    const byName = Map.groupBy(largest().slice(0, shownMax), ({ name }) => keyText(name.subarray(0, keyBytesMax)));
    return [...byName].map(([prefix, all]) => [{ prefix }, all.reduce((sum, each) => sum + each[size], 0)] as const);
  };
  return {
    families: [
      counters('quorate_user_requests_total', 'Requests of the busiest users.', ofUsers('requests')),
      counters('quorate_user_received_bytes_total', 'Bytes from the busiest users.', ofUsers('receivedBytes')),
      counters('quorate_user_sent_bytes_total', 'Bytes to the busiest users.', ofUsers('sentBytes')),
      counters('quorate_user_busy_seconds_total', 'Time spent working for the busiest users.', ofUsers('seconds')),
      counters('quorate_prefix_reads_total', 'Reads of the busiest prefixes.', ofPrefixes('reads')),
      counters('quorate_prefix_writes_total', 'Writes to the busiest prefixes.', ofPrefixes('writes')),
      counters(
        'quorate_prefix_received_bytes_total',
        'Bytes of requests for the busiest prefixes.',
        ofPrefixes('receivedBytes'),
      ),
      counters(
        'quorate_prefix_sent_bytes_total',
        'Bytes of responses for the busiest prefixes.',
        ofPrefixes('sentBytes'),
      ),
      gauges('quorate_prefix_keys', 'Keys of the largest prefixes.', sizes('keys')),
      gauges('quorate_prefix_live_bytes', 'Bytes of current values in the largest prefixes.', sizes('liveBytes')),
      gauges('quorate_prefix_history_bytes', 'Bytes of earlier values in the largest prefixes.', sizes('historyBytes')),
    ],
  };
}

function* loadsOf({ clients }: Period): Iterable<readonly [ActivityCaller, Load]> {
  for (const [{ caller }, load] of clients.connections) yield [caller, load];
  for (const { caller, load } of clients.clients.values()) yield [caller, load];
}

function userLabels({ user, commonName }: ActivityCaller): Labels {
  return { user: keyText(Buffer.from(user)), certificate: keyText(Buffer.from(commonName)) };
}

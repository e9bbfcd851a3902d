import { shellWord } from '@quorate/go-text';
import type { ActivityCaller, ActivityHolder } from '@quorate/protocol';
import type { ClusterSource } from './cluster-source.ts';
import { type ClusterView, type MemberView, metricOf, nameOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, noted } from './finding.ts';
import { formatCount, plural } from './format.ts';

/** A watch stands out if it is this many revisions behind. Fewer are normal during a burst of writes. */
export const laggingRevisions = 1000;

/** A client with this many watches, or leases without keys, may be leaking them. Kubernetes has hundreds at most. */
export const heldMany = 1000;

interface HolderJson {
  readonly caller?: Partial<Record<'user' | 'common_name' | 'address', string>>;
  readonly leases?: string;
  readonly empty_leases?: string;
  readonly watches?: string;
}

interface LagJson {
  readonly caller?: { readonly address?: string };
  readonly revisions?: string;
  readonly unsent_bytes?: string;
}

/**
 * Watch streams that are far behind or whose clients do not read, the worst first, and who holds leases and watches.
 * Asks only if the metrics suggest that there is something to find. Needs the role root.
 */
export async function readClients(
  source: ClusterSource,
  member: MemberView,
  members: readonly MemberView[],
): Promise<Pick<MemberView, 'laggingWatches' | 'holders'>> {
  const hasSlow = Boolean(metricOf(member, 'etcd_debugging_mvcc_slow_watcher_total'));
  const counts = (name: string) => members.map((each) => metricOf(each, `etcd_debugging_${name}_total`) ?? 0);
  // Every member counts all grants, but only its own watches.
  const watches = counts('mvcc_watcher').reduce((sum, count) => sum + count, 0);
  const hasMany = Math.max(watches, ...counts('lease_granted')) >= heldMany;
  if (member.status?.build === undefined || !(hasSlow || hasMany)) return {};
  type Json = { lagging?: readonly LagJson[]; holders?: readonly HolderJson[] };
  const { lagging = [], holders = [] } = await source.call<Json>('activity/status', {}, member.id);
  const laggingWatches = lagging
    .filter(({ revisions = 0, unsent_bytes = 0 }) => Number(revisions) >= laggingRevisions || Number(unsent_bytes) > 0)
    .map(({ caller, revisions = 0 }) => ({
      address: caller?.address ?? 'a unix socket',
      revisions: Number(revisions),
    }));
  return { laggingWatches, holders: holders.map(holderOf) };
}

/** Reads a holder in the gateway's JSON. */
export function holderOf({ caller = {}, leases, empty_leases, watches }: HolderJson): ActivityHolder {
  const { user = '', common_name: commonName = '', address = '' } = caller;
  return {
    caller: { user, commonName, address },
    leases: Number(leases ?? 0),
    emptyLeases: Number(empty_leases ?? 0),
    watches: Number(watches ?? 0),
  };
}

/** Names a client in a sentence: `ada at 10.0.0.7:4000`. */
export function callerText({ user, commonName, address }: Partial<ActivityCaller> = {}): string {
  return `${user || commonName || 'a client'} at ${address || 'a unix socket'}`;
}

/**
 * These are notes, because one sample cannot tell a leak from a need, or a stuck watch from one that is catching up.
 */
export function clientFindings(view: ClusterView): Finding[] {
  return [...lagFindings(view), ...leakFindings(view)];
}

/** A client with a pool of connections leaks on each of them, and so at several members. */
function leakFindings(view: ClusterView): Finding[] {
  const held = view.members.flatMap((member) => (member.holders ?? []).map((holder) => ({ ...holder, member })));
  const clients = [...Map.groupBy(held, ({ caller }) => callerText(hostOf(caller))).values()];
  return clients.flatMap((all) =>
    (['emptyLeases', 'watches'] as const).flatMap((field): Finding[] => {
      const sum = (some: typeof all) => some.reduce((total, each) => total + each[field], 0);
      if (sum(all) < heldMany) return [];
      // One connection is named if it alone is to blame. A holder without a port is the sum of the small ones.
      const connections = all.filter(({ caller }) => caller?.address !== hostOf(caller)?.address);
      const large = connections.find((each) => each[field] >= heldMany && sum(all) - each[field] < heldMany);
      const blamed = large ? [large] : all.filter((each) => each[field] > 0);
      const caller = large ? large.caller : hostOf(blamed[0]?.caller);
      const members = [...new Set(blamed.map(({ member }) => member))];
      const has = (what: string) =>
        `${namesOf(members)} ${members.length > 1 ? 'hold' : 'holds'} ${formatCount(sum(blamed))} ${what} for ${callerText(caller)}. If that grows, the client leaks them.`;
      if (field === 'watches') {
        const text = `${has('watches')} They end when it is restarted.`;
        return [noted('note', text, quoratectl(view, 'top --cluster'))];
      }
      const client = caller?.address || caller?.user || caller?.commonName;
      const command = client
        ? `lease prune ${client.startsWith('-') ? '-- ' : ''}${shellWord(client)}`
        : 'top --cluster';
      return [noted('note', has('leases without keys'), quoratectl(view, command))];
    }),
  );
}

/** Without the port. IPv6 addresses are in brackets. */
function hostOf(caller: ActivityCaller | undefined): ActivityCaller | undefined {
  return caller && { ...caller, address: caller.address.replace(/:\d+$/, '') };
}

function lagFindings(view: ClusterView): Finding[] {
  return view.members.flatMap((member): Finding[] => {
    const [worst, ...others] = member.laggingWatches ?? [];
    if (worst === undefined) return [];
    const more = others.length > 0 ? `, the worst of ${formatCount(others.length + 1)} that lag` : '';
    const text = `A watch from ${worst.address} is ${plural(worst.revisions, 'revision')} behind at ${nameOf(member)}${more}. If that persists, its client reads too slowly or is stuck.`;
    return [noted('note', text, quoratectl(view, 'top --cluster'))];
  });
}

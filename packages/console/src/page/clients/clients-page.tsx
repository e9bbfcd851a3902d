import { type ActivityTable, activitySummary, activityTables } from '@quorate/browsing/views';
import { callerText } from '@quorate/diagnosis';
import { useState } from 'preact/hooks';
import { utf8 } from '../gateway/bytes.ts';
import { GatewayError, permissionDenied } from '../gateway/call.ts';
import { listMembers } from '../gateway/members.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { hexId, plural } from '../parts/format.ts';
import { Empty, Loading, Problem } from '../parts/parts.tsx';
import { useInterval } from '../shell/use-interval.ts';
import { mayAdminister } from '../users/own-rights.ts';
import { readActivity, revokeEmptyLeases, type ShownActivity, type ShownTime } from './activity.ts';

const refreshMs = 2_000;

/** A member that is down must not hold up the others for long. */
const timeoutMs = 3_000;

/** Members remember six hours. */
const minutesAgoMax = 360;

/** Rows of a table that are shown at first, so that all tables fit on a screen or two. */
const rowsAtFirst = 12;

/** gRPC's codes from a server that does not have the method: over the gateway, and over gRPC. */
const unknownMethod = [5, 12];

type EmptyLeases = NonNullable<ActivityTable['rows'][number]['emptyLeases']>;

interface Sample {
  readonly members: readonly ShownActivity[];
  readonly failures: readonly { readonly name: string; readonly error: Error }[];
}

/** Shows which clients and prefixes keep the members busy. */
export function ClientsPage() {
  const [sample, setSample] = useState<Sample>();
  const [error, setError] = useState<Error>();
  const [isPaused, setPaused] = useState(false);
  const [time, setTime] = useState<ShownTime>({ minutesAgo: 0, untilNow: false });
  useInterval(async (signal) => {
    if (isPaused) return;
    try {
      setSample(await takeSample(time, signal));
      setError(undefined);
    } catch (reason) {
      if (!signal.aborted) setError(reason as Error);
    }
  }, refreshMs);
  const choose = (change: Partial<ShownTime>) => {
    setTime({ ...time, ...change });
    setPaused(false);
  };
  const isDenied = sample?.failures.some((failure) => codeOf(failure.error) === permissionDenied);
  return (
    <>
      <div class="heading">
        <h1>Clients</h1>
        {sample && sample.members.length > 0 && (
          <button type="button" onClick={() => setPaused(!isPaused)}>
            {isPaused ? 'Resume' : 'Pause'}
          </button>
        )}
      </div>
      {!isDenied && (
        <div class="activity-time">
          <label>
            Minutes ago
            <input
              type="number"
              min={0}
              max={minutesAgoMax}
              defaultValue="0"
              onInput={({ currentTarget }) =>
                choose({ minutesAgo: Math.min(Math.max(Number(currentTarget.value) || 0, 0), minutesAgoMax) })
              }
            />
          </label>
          <label>
            Show
            <select
              disabled={time.minutesAgo === 0}
              onChange={({ currentTarget }) => choose({ untilNow: currentTarget.value === 'since' })}
            >
              <option value="minute">that minute</option>
              <option value="since">everything since</option>
            </select>
          </label>
        </div>
      )}
      {error && <Problem error={error} />}
      {sample === undefined && !error && <Loading what="clients" />}
      {isDenied ? (
        <Empty>Only users with the role root may see the clients.</Empty>
      ) : (
        sample && <Activity {...sample} />
      )}
    </>
  );
}

async function takeSample(time: ShownTime, signal: AbortSignal): Promise<Sample> {
  const { members = [] } = await listMembers({ signal });
  const results = await Promise.all(
    members.map(({ ID = '0', name = hexId(ID) }) =>
      readActivity(hexId(ID), time, { signal, timeoutMs }).catch((error: Error) => ({ name, error })),
    ),
  );
  return {
    members: results.filter((result) => 'windowMs' in result).sort((a, b) => a.name.localeCompare(b.name)),
    failures: results.filter((result) => 'error' in result),
  };
}

function Activity({ members, failures }: Sample) {
  const tables = activityTables(members, { text, nowMs: Date.now(), partsMax: 5 });
  const [revoked, setRevoked] = useState<EmptyLeases>();
  return (
    <>
      <ul class="activity-members">
        {members.map((member) => (
          <li key={member.name}>
            <strong>{text(member.name)}</strong> {activitySummary(member)}
          </li>
        ))}
        {failures.map(({ name, error }) => (
          <li key={name}>
            <strong>{text(name)}</strong>{' '}
            {unknownMethod.includes(codeOf(error)) ? (
              'does not track its clients: it runs etcd.'
            ) : (
              <span class="badge critical">{text(error.message)}</span>
            )}
          </li>
        ))}
      </ul>
      {members.some(({ endMs }) => endMs === 0) && (
        <p class="muted">
          Rates cover the last 5 to 10 seconds. Time is the share of a member's time. Lag is in revisions.
        </p>
      )}
      {tables.map((table) => (
        <Table key={table.title} {...table} onRevoke={setRevoked} />
      ))}
      {revoked && (
        <Confirm
          title="Revoke the leases without keys?"
          action="Revoke"
          isDangerous
          seen={undefined}
          onClose={() => setRevoked(undefined)}
          onConfirm={() => revokeEmptyLeases((revoked.member as ShownActivity).id, revoked.caller)}
        >
          <p>
            This revokes all leases without keys that {text(revoked.member.name)} has granted to{' '}
            {text(callerText(revoked.caller))}: {plural(revoked.count, 'lease')} so far. If it still needs one, as a
            session between two locks does, it gets an error.
          </p>
        </Confirm>
      )}
    </>
  );
}

function Table({
  title,
  columns,
  rows,
  onRevoke,
}: ActivityTable & { readonly onRevoke: (leases: EmptyLeases) => void }) {
  const hasActions = mayAdminister() && rows.some(({ emptyLeases }) => emptyLeases);
  const [showsAll, setShowsAll] = useState(false);
  const classOf = (at: number) => (columns[at]?.isNumber ? 'number' : 'mono');
  return (
    <section class="activity" aria-label={title}>
      <h2>{title === 'Clients' ? 'Busiest clients' : title}</h2>
      <div class="activity-scroll" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {columns.map(({ heading, isNumber }) => (
                <th key={heading} class={isNumber ? 'number' : undefined}>
                  {heading}
                </th>
              ))}
              {hasActions && <th>Action</th>}
            </tr>
          </thead>
          <tbody>
            {rows
              .slice(0, showsAll ? undefined : rowsAtFirst)
              .map(({ cells, isPart, standsOut, emptyLeases }, index) => (
                <tr key={index} class={`${isPart ? 'part' : ''} ${standsOut ? 'stands-out' : ''}`}>
                  {cells.map((cell, at) => (
                    <td key={columns[at]?.heading} class={classOf(at)}>
                      {cell}
                    </td>
                  ))}
                  {hasActions && (
                    <td>
                      {emptyLeases && (
                        <button type="button" class="quiet danger" onClick={() => onRevoke(emptyLeases)}>
                          Revoke empty leases
                        </button>
                      )}
                    </td>
                  )}
                </tr>
              ))}
          </tbody>
        </table>
      </div>
      {rows.length > rowsAtFirst && (
        <button type="button" onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Show fewer' : `Show ${rows.length - rowsAtFirst} more`}
        </button>
      )}
    </section>
  );
}

function text(data: string | Uint8Array): string {
  return keyText(typeof data === 'string' ? utf8(data) : data);
}

function codeOf(error: Error): number {
  return error instanceof GatewayError ? error.code : 0;
}

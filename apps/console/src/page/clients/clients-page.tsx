import {
  type ActivityTable,
  activitySummary,
  activityTables,
  type MemberActivity,
} from '@quorate/browsing/internal/checks';
import { useState } from 'preact/hooks';
import { utf8 } from '../gateway/bytes.ts';
import { GatewayError, permissionDenied } from '../gateway/call.ts';
import { listMembers } from '../gateway/members.ts';
import { keyText } from '../gateway/visible-text.ts';
import { hexId } from '../parts/format.ts';
import { Empty, Loading, Problem } from '../parts/parts.tsx';
import { useInterval } from '../shell/use-interval.ts';
import { readActivity } from './activity.ts';

const refreshMs = 2_000;

/** A member that is down must not hold up the others for long. */
const timeoutMs = 3_000;

/** Rows of a table that are shown at first, so that all tables fit on a screen or two. */
const rowsAtFirst = 12;

/** gRPC's codes from a server that does not have the method: over the gateway, and over gRPC. */
const unknownMethod = [5, 12];

interface Sample {
  readonly members: readonly MemberActivity[];
  readonly failures: readonly { readonly name: string; readonly error: Error }[];
}

/** Shows which clients and prefixes keep the members busy. */
export function ClientsPage() {
  const [sample, setSample] = useState<Sample>();
  const [error, setError] = useState<Error>();
  const [isPaused, setPaused] = useState(false);
  useInterval(async (signal) => {
    if (isPaused) return;
    try {
      setSample(await takeSample(signal));
      setError(undefined);
    } catch (reason) {
      if (!signal.aborted) setError(reason as Error);
    }
  }, refreshMs);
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

async function takeSample(signal: AbortSignal): Promise<Sample> {
  const { members = [] } = await listMembers({ signal });
  const results = await Promise.all(
    members.map(({ ID = '0', name = hexId(ID) }) =>
      readActivity({ member: hexId(ID), signal, timeoutMs }).catch((error: Error) => ({ name, error })),
    ),
  );
  return {
    members: results.filter((result) => 'windowMs' in result).sort((a, b) => a.name.localeCompare(b.name)),
    failures: results.filter((result) => 'error' in result),
  };
}

function Activity({ members, failures }: Sample) {
  const tables = activityTables(members, { text, nowMs: Date.now(), partsMax: 5 });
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
              'does not track its clients: it runs etcd or an earlier Quorate.'
            ) : (
              <span class="badge critical">{text(error.message)}</span>
            )}
          </li>
        ))}
      </ul>
      {members.length > 0 && (
        <p class="muted">
          Rates cover the last 5 to 10 seconds. Time is the share of a member's time. Lag is in revisions.
        </p>
      )}
      {tables.map((table) => (
        <Table key={table.title} {...table} />
      ))}
    </>
  );
}

function Table({ title, columns, rows }: ActivityTable) {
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
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, showsAll ? undefined : rowsAtFirst).map(({ cells, isPart, standsOut }, index) => (
              <tr key={index} class={`${isPart ? 'part' : ''} ${standsOut ? 'stands-out' : ''}`}>
                {cells.map((cell, at) => (
                  <td key={columns[at]?.heading} class={classOf(at)}>
                    {cell}
                  </td>
                ))}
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

import { useState } from 'preact/hooks';
import { keyText } from '../gateway/visible-text.ts';
import { formatCount, formatDuration, hexId, plural } from '../parts/format.ts';
import { CardTable, Empty, Loading, Problem, RevisionTime } from '../parts/parts.tsx';
import { mayEdit } from '../shell/access.ts';
import { addressOf, keyToAddress, place } from '../shell/location.ts';
import { useInterval } from '../shell/use-interval.ts';
import { mayWriteKey, ownRights } from '../users/own-rights.ts';
import { type Lease, type LeaseList, listLeases, type Queue, queuesOf } from './leases.ts';
import { RevokeDialog } from './revoke-dialog.tsx';

const refreshMs = 3_000;

/** Maximum number of keys listed for a lease. */
const keysShownMax = 5;

/** Shows locks and elections with their holders and waiters, and the leases behind them. */
export function LeasesPage() {
  return ownRights.value === undefined ? <Loading what="your permissions" /> : <AllLeases />;
}

function AllLeases() {
  const [list, setList] = useState<LeaseList>();
  const [queues, setQueues] = useState<readonly Queue[]>([]);
  const [error, setError] = useState<Error>();
  const refresh = async (signal: AbortSignal) => {
    try {
      const next = await listLeases(signal);
      const found = await queuesOf(next.leases, signal);
      if (signal.aborted) return;
      setList(next);
      setQueues(found);
      setError(undefined);
    } catch (reason) {
      if (!signal.aborted) setError(reason as Error);
    }
  };
  useInterval(refresh, refreshMs);
  return (
    <>
      <h1>Leases</h1>
      {error && <Problem error={error} />}
      {list === undefined && !error && <Loading what="leases" />}
      {list && (
        <>
          <section>
            <h2>Locks and elections</h2>
            {queues.length === 0 ? (
              <Empty>There are no locks or elections.</Empty>
            ) : (
              queues.map((queue) => <QueueView key={keyText(queue.name)} queue={queue} />)
            )}
          </section>
          <Leases list={list} />
        </>
      )}
    </>
  );
}

function QueueView({ queue }: { readonly queue: Queue }) {
  return (
    <div class="queue">
      <h3 class="mono">{keyText(queue.name)}</h3>
      <ol>
        {queue.participants.map(({ keyValue, lease, value }, index) => (
          <li key={lease.id}>
            <span class={`badge ${index === 0 ? 'accent' : ''}`}>{index === 0 ? 'Holder' : 'Waiting'}</span>
            <a class="mono" href={addressOf('keys', { key: keyToAddress(keyValue.key) })}>
              {value === '' ? hexId(lease.id) : value}
            </a>
            <span>
              since revision {formatCount(keyValue.createRevision)} <RevisionTime revision={keyValue.createRevision} />
            </span>
            <span class="muted">expires in {formatDuration(lease.leftSeconds)} unless renewed</span>
          </li>
        ))}
      </ol>
    </div>
  );
}

function Leases({ list }: { readonly list: LeaseList }) {
  const [revoked, setRevoked] = useState<Lease>();
  const chosen = place.value.parameters.id;
  return (
    <section>
      <h2>{list.total === 0 ? 'Leases' : plural(list.total, 'lease')}</h2>
      {list.total === 0 && <Empty>There are no leases. Keys without a lease stay until they are deleted.</Empty>}
      {!list.isComplete && <p class="muted">Only leases of keys that you may read are listed.</p>}
      {list.total > list.leases.length && (
        <p class="muted">
          Only the first {formatCount(list.leases.length)} are shown. Locks held with other leases are not listed above.
        </p>
      )}
      {list.leases.length > 0 && (
        <CardTable
          headings={
            <>
              <th>Lease</th>
              <th>Left</th>
              <th>Keys</th>
            </>
          }
        >
          {list.leases.map((lease) => (
            <tr key={lease.id} class={hexId(lease.id) === chosen ? 'chosen' : ''}>
              <th scope="row" class="mono">
                {hexId(lease.id)}
              </th>
              <td data-label="Left">
                <span>
                  {formatDuration(lease.leftSeconds)}{' '}
                  <span class="muted">of {formatDuration(lease.grantedSeconds)}</span>
                </span>
                <progress
                  max={lease.grantedSeconds}
                  value={lease.leftSeconds}
                  aria-label={`Time left of ${hexId(lease.id)}`}
                />
              </td>
              <td data-label="Keys">
                <ul>
                  {lease.keys.slice(0, keysShownMax).map((key) => (
                    <li key={keyText(key)}>
                      <a class="mono" href={addressOf('keys', { key: keyToAddress(key) })}>
                        {keyText(key)}
                      </a>
                    </li>
                  ))}
                  {lease.keys.length > keysShownMax && (
                    <li class="muted">and {formatCount(lease.keys.length - keysShownMax)} more</li>
                  )}
                  {lease.keys.length === 0 && <li class="muted">none</li>}
                </ul>
              </td>
              <td class="last">
                {mayEdit && lease.keys.every(mayWriteKey) && (
                  <div class="row-actions">
                    <button type="button" class="quiet danger" onClick={() => setRevoked(lease)}>
                      Revoke
                    </button>
                  </div>
                )}
              </td>
            </tr>
          ))}
        </CardTable>
      )}
      {revoked && <RevokeDialog lease={revoked} onClose={() => setRevoked(undefined)} />}
    </section>
  );
}

import { commandWith } from '@quorate/diagnosis';
import { useState } from 'preact/hooks';
import { commandWords, loadCommandFlags } from '../cluster/command-flags.ts';
import { memberList } from '../gateway/members.ts';
import { formatDuration } from '../parts/format.ts';
import { Command, Empty, Loading, Problem } from '../parts/parts.tsx';
import { addressOf, place } from '../shell/location.ts';
import { useInterval } from '../shell/use-interval.ts';
import { ownRights } from '../users/own-rights.ts';
import { ReadableLinks } from '../users/readable-links.tsx';
import { rangeFor, searchFor } from '../users/readable-ranges.ts';
import { type BackupStatus, readStatus } from './backups.ts';
import { KeysAtPoint } from './keys-at-point.tsx';
import { formatDateTime, TimeLine } from './time-line.tsx';
import { gapAround } from './times-in-spans.ts';

const refreshMs = 10_000;

/** Backups are at most ten seconds old. If they are much older, something is wrong. In milliseconds. */
const missingMsMax = 120_000;

/** After this long without a check, in milliseconds, the page suggests one. */
const verifiedMsMax = 7 * 86_400_000;

/** The state of the page that is stored in its address. */
interface View {
  readonly atMs: number | undefined;
  /** A prefix, or `from .. to`; `undefined` for all keys. */
  readonly find: string | undefined;
  readonly onlyChanges: boolean;
}

function addressFor({ atMs, find, onlyChanges }: View): string {
  return addressOf('backups', {
    at: atMs === undefined ? undefined : String(atMs),
    find: find && encodeURIComponent(find),
    all: onlyChanges ? undefined : '1',
  });
}

function show(view: View): void {
  window.location.hash = addressFor(view);
}

/** Shows which times are backed up, what was different then, and recovers keys. */
export function BackupsPage() {
  const [status, setStatus] = useState<BackupStatus | 'off'>();
  const [error, setError] = useState<Error>();
  useInterval(loadCommandFlags, refreshMs);
  useInterval(async (signal) => {
    try {
      const next = await readStatus(signal);
      if (signal.aborted) return;
      setStatus(next ?? 'off');
      setError(undefined);
    } catch (reason) {
      if (!signal.aborted) setError(reason as Error);
    }
  }, refreshMs);
  return (
    <>
      <h1>Backups</h1>
      {error && <Problem error={error} />}
      {status === undefined && !error && <Loading what="the backups" />}
      {status === 'off' && <SwitchOn />}
      {status !== undefined && status !== 'off' && (
        <>
          <Health status={status} />
          {status.spans.length === 0 ? <Empty>The first backup is being made.</Empty> : <PastKeys status={status} />}
        </>
      )}
    </>
  );
}

function SwitchOn() {
  return (
    <section>
      <p>
        This cluster does not back itself up. Start every member with the same place, a folder that all of them can
        write to or a prefix in S3. Then every moment of the last 30 days can be restored here.
      </p>
      <Command>quorate --backup-to file:///mnt/backups</Command>
      <p>The members of etcd cannot do that. This command backs them up from any machine:</p>
      <Command>{commandFor('backup run --to file:///mnt/backups')}</Command>
    </section>
  );
}

/** A command for this cluster, preferably for the member that serves the page. */
function commandFor(command: string): string {
  const { header, members = [] } = memberList.value ?? {};
  const serving = members.find(({ ID }) => ID === header?.member_id) ?? members[0];
  return commandWith(commandWords(), command, serving?.clientURLs?.[0] ?? 'http://127.0.0.1:2379');
}

function Health({ status: { to, spans, verifiedMs, problem } }: { readonly status: BackupStatus }) {
  const missingMs = Date.now() - (spans.at(-1)?.toMs ?? Date.now());
  const isOld = verifiedMs === undefined || Date.now() - verifiedMs > verifiedMsMax;
  const checked =
    verifiedMs === undefined
      ? 'The backups have never been verified.'
      : `Last verified on ${formatDateTime(verifiedMs)}.`;
  return (
    <section aria-label="Status" class="findings">
      {problem !== '' && <p class="finding critical">The last backup failed: {problem}</p>}
      {missingMs > missingMsMax && (
        <p class="finding warning">The last {formatDuration(missingMs / 1000)} are not backed up.</p>
      )}
      <div class={`finding ${isOld || problem !== '' || missingMs > missingMsMax ? '' : 'well'}`}>
        <span>
          Backed up to <span class="mono">{to}</span>. {checked}
        </span>
        {isOld && <Command>{commandFor('backup verify')}</Command>}
      </div>
    </section>
  );
}

function PastKeys({ status: { spans } }: { readonly status: BackupStatus }) {
  const { at, find: encoded, all } = place.value.parameters;
  const rights = ownRights.value;
  const [allowed] = rights?.readable ?? [];
  const view: View = {
    atMs: Number(at) || undefined,
    find: encoded === undefined ? allowed && searchFor(allowed) : decodeURIComponent(encoded),
    onlyChanges: all === undefined,
  };
  const { atMs, find = '', onlyChanges } = view;
  const search = (event: SubmitEvent) => {
    event.preventDefault();
    show({ ...view, find: String(new FormData(event.currentTarget as HTMLFormElement).get('find')) });
  };
  const near = atMs === undefined ? undefined : gapAround(spans, atMs);
  return (
    <>
      <TimeLine spans={spans} atMs={atMs} onChoose={(chosen) => show({ ...view, atMs: chosen })} />
      {atMs === undefined && <Empty>Drag to a moment, or type it, to see the keys as they were.</Empty>}
      {near && (
        <div class="finding warning">
          <span>This moment cannot be restored. The nearest ones are</span>
          {near.map((each) => (
            <button key={each} type="button" onClick={() => show({ ...view, atMs: each })}>
              {formatDateTime(each)}
            </button>
          ))}
        </div>
      )}
      {atMs !== undefined && near === undefined && (
        <>
          <form class="toolbar" onSubmit={search} key={find}>
            <h2>{formatDateTime(atMs)}</h2>
            <fieldset class="segments" aria-label="Keys to list">
              <button type="button" aria-pressed={onlyChanges} onClick={() => show({ ...view, onlyChanges: true })}>
                Changed since
              </button>
              <button type="button" aria-pressed={!onlyChanges} onClick={() => show({ ...view, onlyChanges: false })}>
                All keys
              </button>
            </fieldset>
            <input
              name="find"
              type="search"
              aria-label="Prefix, or from .. to"
              placeholder="Prefix, or from .. to"
              defaultValue={find}
              spellcheck={false}
              autocapitalize="none"
              autocomplete="off"
            />
            <button type="submit">Show</button>
          </form>
          {rights?.readable && (
            <ReadableLinks
              ranges={rights.readable}
              addressFor={(range) => addressFor({ ...view, find: searchFor(range) })}
            />
          )}
          {rights !== undefined && rights.readable?.length !== 0 && (
            <KeysAtPoint
              key={`${atMs} ${find} ${all}`}
              atMs={atMs}
              range={rangeFor(find)}
              onlyChanges={onlyChanges}
              onChoose={(chosen) => show({ ...view, atMs: chosen })}
            />
          )}
        </>
      )}
    </>
  );
}

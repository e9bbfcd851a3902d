import { shellWord } from '@quorate/go-text';
import { useState } from 'preact/hooks';
import { cluster } from '../cluster/cluster-state.ts';
import { fetchText } from '../gateway/call.ts';
import { lostSinceMs, msSinceResponse, noteSilence } from '../gateway/connection.ts';
import { listMembers, memberList } from '../gateway/members.ts';
import { nameText, visibleText } from '../gateway/visible-text.ts';
import { formatTime, hexId } from '../parts/format.ts';
import { servedBy } from './access.ts';
import { addressOf, place } from './location.ts';
import { useInterval } from './use-interval.ts';

/** How often to ask the server whether it is still there, in milliseconds. */
const askMs = 2_000;

/** A server that does not answer within this time is reported, in milliseconds. */
const silenceMsMax = 3_000;

/** Says when the server of this page no longer responds, and leads to the other members. */
export function LostConnection() {
  const [isCommandAlive, setCommandAlive] = useState(false);
  useInterval(async (signal) => {
    if (memberList.value !== undefined && msSinceResponse() < askMs) return;
    await listMembers({ signal, timeoutMs: silenceMsMax }).catch(() => undefined);
    if (servedBy === 'command') {
      // It answers this without the cluster.
      const asked = fetchText('console/user', { signal, timeoutMs: silenceMsMax });
      setCommandAlive(
        await asked.then(
          () => true,
          () => false,
        ),
      );
    }
    if (!signal.aborted && msSinceResponse() > silenceMsMax) noteSilence();
  }, askMs);
  const sinceMs = lostSinceMs.value;
  if (sinceMs === undefined) return null;
  const { header, members = [] } = memberList.value ?? {};
  const name = members.find(({ ID }) => ID === header?.member_id)?.name;
  const silent = new Set(cluster.value?.members.filter(({ status }) => status === undefined).map(({ id }) => id));
  const others = members.flatMap(({ ID = '0', name = '', clientURLs = [] }) => {
    const url = clientURLs.find((each) => /^https?:/.test(each));
    const isOffered = ID !== header?.member_id && !silent.has(hexId(ID));
    return isOffered && url !== undefined ? [{ name, url: url.replace(/\/$/, '') }] : [];
  });
  const since = sinceMs === 0 ? '' : ` What you see is from ${formatTime(new Date(sinceMs))}.`;
  if (isCommandAlive) {
    return (
      <p class="finding critical" role="alert">
        <b>No member responds at the endpoints that quoratectl console was given.</b> {since} This page continues when
        one is back.
        {others.length > 0 &&
          ` To use the others, start the command with --endpoints ${visibleText(shellWord(others.map(({ url }) => url).join(',')))}.`}
      </p>
    );
  }
  if (servedBy === 'command') {
    return (
      <p class="finding critical" role="alert">
        <b>The command quoratectl console is not responding.</b> {since} Start it again to continue.
      </p>
    );
  }
  const here = addressOf(place.value.page, place.value.parameters);
  return (
    <p class="finding critical" role="alert">
      <b>
        {name === undefined ? 'The member that serves this page' : `${nameText(name)}, which serves this page,`} is not
        responding.
      </b>
      <span>{since}</span>
      {others.length > 0 && (
        <span>
          Continue at{' '}
          {others.map((other, i) => (
            <>
              {i > 0 && ' or '}
              <a key={other.url} href={`${other.url}/console/${here}`}>
                {nameText(other.name ?? '')}
              </a>
            </>
          ))}
          .
        </span>
      )}
    </p>
  );
}

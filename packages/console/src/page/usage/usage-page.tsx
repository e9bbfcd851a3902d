import { useState } from 'preact/hooks';
import { GatewayError } from '../gateway/call.ts';
import { keyText, parseKeyText } from '../gateway/visible-text.ts';
import { Empty, Loading, Problem } from '../parts/parts.tsx';
import { addressOf, goTo, keyFromAddress, keyToAddress, place } from '../shell/location.ts';
import { useResponse } from '../shell/use-response.ts';
import { readUsage } from './usage.ts';
import { UsageTable } from './usage-table.tsx';

const limitDefault = 10;
const limitMax = 100;

/** gRPC's code if a server does not have a method. */
const unimplemented = 12;

/** Shows which prefixes and keys take up the space. Counting visits every key, so the page does not repeat it. */
export function UsagePage() {
  const address = place.value.parameters.prefix ?? '';
  const prefix = keyFromAddress(address);
  const [limit, setLimit] = useState(limitDefault);
  const [mayScan, setMayScan] = useState(false);
  const { value, error, isLoading, reload } = useResponse(
    async (signal) => ({ address, ...(await readUsage({ prefix, limit, mayScan }, signal)) }),
    [address, limit, mayScan],
  );
  const view = value?.address === address ? value : undefined;
  const needsScan = !mayScan && error instanceof GatewayError && error.code === unimplemented;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const typed = keyToAddress(parseKeyText(String(new FormData(event.target as HTMLFormElement).get('prefix'))));
    if (typed === address) reload();
    else goTo('usage', { prefix: typed || undefined });
  };
  const hasGrowth = view?.growth !== undefined;
  return (
    <>
      <form class="toolbar" onSubmit={submit} key={address}>
        <h1>Usage</h1>
        <input
          name="prefix"
          type="search"
          aria-label="Count keys that begin with"
          placeholder="Count keys that begin with…"
          defaultValue={keyText(prefix)}
          spellcheck={false}
          autocapitalize="none"
          autocomplete="off"
        />
        <button type="submit">Count</button>
        <button
          type="button"
          aria-pressed={limit === limitMax}
          onClick={() => setLimit(limit === limitMax ? limitDefault : limitMax)}
        >
          Top {limitMax}
        </button>
        {address !== '' && <a href={addressOf('usage')}>All keys</a>}
      </form>
      {needsScan && (
        <Empty>
          This server does not count its keys. They can be read with their history.{' '}
          <button type="button" onClick={() => setMayScan(true)}>
            Read all keys
          </button>
        </Empty>
      )}
      {error && !needsScan && <Problem error={error} onRetry={reload} />}
      {isLoading && view === undefined && <Loading what="the sizes" />}
      {view && (
        <div class="usage-report" aria-busy={isLoading}>
          <div>
            {view.summary.map((sentence) => (
              <p key={sentence}>{sentence}</p>
            ))}
          </div>
          {view.isPartial && <p class="muted">Only keys that you may read are counted.</p>}
          {view.advice !== undefined && <p class="finding warning">{view.advice}</p>}
          {view.quotas.map(({ text, isNearlyFull }) => (
            <p key={text} class={isNearlyFull ? 'finding warning' : ''}>
              {text}
            </p>
          ))}
          <UsageTable title="Prefixes" of="prefixes" rows={view.prefixes} hasGrowth={hasGrowth} />
          <UsageTable title="Most rewritten keys" of="keys" rows={view.rewrittenKeys} hasGrowth={hasGrowth} />
          <UsageTable title="Largest keys" of="keys" rows={view.largestKeys} hasGrowth={hasGrowth} />
          {hasGrowth && <p class="muted">{view.growth}</p>}
        </div>
      )}
    </>
  );
}

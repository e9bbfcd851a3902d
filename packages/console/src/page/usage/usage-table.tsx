import type { UsageRow } from '@quorate/browsing/views';
import { formatBytes, formatCount } from '../parts/format.ts';
import { addressOf, keyToAddress } from '../shell/location.ts';

export interface UsageTableProps {
  readonly title: string;
  readonly of: 'prefixes' | 'keys';
  readonly rows: readonly UsageRow[];
  readonly hasGrowth: boolean;
}

const sizeText = (bytes: number) => (bytes === 0 ? '–' : formatBytes(bytes));
const sizeOf = ({ usage }: UsageRow) => usage.liveBytes + usage.historyBytes;

/** Prefixes or keys with their sizes. A prefix links to what is in it, and a key to its value and history. */
export function UsageTable({ title, of, rows, hasGrowth }: UsageTableProps) {
  if (rows.length === 0) return null;
  const largest = Math.max(...rows.map(sizeOf), 1);
  const counted = of === 'prefixes' ? 'Keys' : 'Versions';
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <table class="cards usage">
        <thead>
          <tr>
            <th>{of === 'prefixes' ? 'Prefix' : 'Key'}</th>
            <th class="number">{counted}</th>
            <th class="number">Live</th>
            <th class="number">History</th>
            {hasGrowth && <th class="number">Growth</th>}
            <th class="share">
              <span class="live">Live</span> <span class="past">History</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={`${index} ${row.label}`} class={row.depth > 0 ? 'inner' : ''}>
              <th scope="row">
                <Name row={row} isKey={of === 'keys'} />
                {row.writer !== '' && <span class="muted">{row.writer}</span>}
              </th>
              <Cell label={counted} text={formatCount(of === 'prefixes' ? row.usage.keys : row.usage.versions)} />
              <Cell label="Live" text={sizeText(row.usage.liveBytes)} />
              <Cell label="History" text={sizeText(row.usage.historyBytes)} />
              {hasGrowth && (
                <Cell
                  label="Growth"
                  text={`${row.usage.growthBytes > 0 ? '+' : ''}${sizeText(row.usage.growthBytes)}`}
                />
              )}
              <td class="share">
                <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
                  <rect class="past" height="1" width={sizeOf(row) / largest} />
                  <rect class="live" height="1" width={row.usage.liveBytes / largest} />
                </svg>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Name({ row, isKey }: { readonly row: UsageRow; readonly isKey: boolean }) {
  if (!isKey && !row.isPrefix) return <span class="muted">{row.label}</span>;
  const name = keyToAddress(row.usage.name);
  return (
    <a class="mono" href={isKey ? addressOf('keys', { key: name }) : addressOf('usage', { prefix: name })}>
      {row.label}
    </a>
  );
}

function Cell({ label, text }: { readonly label: string; readonly text: string }) {
  return (
    <td class="number" data-label={label}>
      {text}
    </td>
  );
}

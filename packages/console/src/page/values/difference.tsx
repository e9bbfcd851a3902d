import { diffLines } from 'diff';
import { useMemo } from 'preact/hooks';
import { compareBytes } from '../gateway/bytes.ts';
import { Empty } from '../parts/parts.tsx';
import { describeValue } from './describe-value.ts';
import { objectYaml } from './kubernetes.ts';

/** Time limit for a comparison, in milliseconds. Texts that have little in common take quadratic time. */
const timeoutMs = 1_000;

/** Number of unchanged lines to show around a change. */
const contextLines = 3;

interface Line {
  readonly mark: '+' | '−' | ' ' | '…';
  readonly text: string;
}

/** Shows the differences between two values, line by line. */
export function Difference({ before, after }: { readonly before: Uint8Array; readonly after: Uint8Array }) {
  const lines = useMemo(() => compare(before, after), [before, after, objectYaml.value]);
  if (lines === undefined) return <Empty>These values are too different for a line-by-line comparison.</Empty>;
  if (lines.length === 0) {
    const isSame = compareBytes(before, after) === 0;
    return <Empty>{isSame ? 'The values are equal.' : 'No visible difference.'}</Empty>;
  }
  return (
    <section class="code difference" tabIndex={0} aria-label="Difference">
      {lines.map(({ mark, text }, index) => (
        <span key={index} class={mark === '+' ? 'added' : mark === '−' ? 'removed' : mark === '…' ? 'left-out' : ''}>
          {mark} {text}
          {'\n'}
        </span>
      ))}
    </section>
  );
}

function compare(before: Uint8Array, after: Uint8Array): Line[] | undefined {
  const [old, next] = [describeValue(before).text, describeValue(after).text];
  if (old === next) return [];
  const changes = diffLines(old === '' ? '' : `${old}\n`, next === '' ? '' : `${next}\n`, { timeout: timeoutMs });
  return changes?.flatMap(({ value, added, removed }, index): Line[] => {
    const texts = value.split('\n').slice(0, -1);
    if (added || removed) return texts.map((text) => ({ mark: added ? '+' : '−', text }));
    return shorten(texts, index === 0, index === changes.length - 1);
  });
}

/** Omits lines that are far from any change. */
function shorten(texts: readonly string[], isFirst: boolean, isLast: boolean): Line[] {
  const head = isFirst ? 0 : contextLines;
  const tail = isLast ? 0 : contextLines;
  const line = (text: string): Line => ({ mark: ' ', text });
  const leftOut = texts.length - head - tail;
  if (leftOut <= 1) return texts.map(line);
  return [
    ...texts.slice(0, head).map(line),
    { mark: '…', text: `${leftOut} equal lines` },
    ...texts.slice(texts.length - tail).map(line),
  ];
}

import { useMemo, useState } from 'preact/hooks';
import { type Bytes, textOf, toHex } from '../gateway/bytes.ts';
import { visibleText } from '../gateway/visible-text.ts';
import { formatCount } from '../parts/format.ts';
import { CopyButton, Empty } from '../parts/parts.tsx';
import { saveFile } from '../parts/save-file.ts';
import { describeValue, hexDump } from './describe-value.ts';
import { objectYaml } from './kubernetes.ts';

/** Number of characters shown initially. It fills many screens, and the browser lays it out instantly. */
const shownMax = 100_000;

/** Number of bytes analysed initially, because values can be megabytes long. */
const describedBytesMax = 2 * 1024 * 1024;

type Form = 'read' | 'raw' | 'hex';

interface ValueViewProps {
  readonly value: Bytes;
  /** The name of the file when the value is downloaded. */
  readonly fileName?: string;
}

/** Shows a value in its most readable form, as stored, or as bytes. */
export function ValueView({ value, fileName = 'value' }: ValueViewProps) {
  const [form, setForm] = useState<Form>('read');
  const [showsAll, setShowsAll] = useState(false);
  const description = useMemo(() => describeValue(value.subarray(0, describedBytesMax)), [value, objectYaml.value]);
  const { kind, title } = description;
  const isObject = kind === 'Kubernetes';
  // Custom resources are JSON.
  const raw = kind === 'Bytes' || (isObject && value[0] !== 0x7b) ? undefined : textOf(value);
  const text = useMemo(() => {
    if (form === 'hex') return hexDump(showsAll ? value : value.subarray(0, 16_384));
    return form === 'raw' ? visibleText(raw ?? '') : description.text;
  }, [form, description, showsAll]);
  if (kind === 'Empty') return <Empty>The value is empty.</Empty>;
  const forms: readonly (readonly [Form, string])[] = [
    ['read', kind],
    ...(kind === 'JSON' || (isObject && raw !== undefined) ? ([['raw', 'As stored']] as const) : []),
    ...(kind === 'Bytes' ? [] : ([['hex', 'Bytes']] as const)),
  ];
  const isCut = !showsAll && (text.length > shownMax || (form === 'hex' && value.length > 16_384));
  const shown = isCut ? text.slice(0, shownMax) : text;
  return (
    <div class="value">
      <div class="value-bar">
        {title !== undefined && <b>{title}</b>}
        <fieldset class="choice">
          <legend class="unseen">Show the value as</legend>
          {forms.map(([each, label]) => (
            <label key={each}>
              <input type="radio" name="form" checked={form === each} onChange={() => setForm(each)} />
              {label}
            </label>
          ))}
        </fieldset>
        <CopyButton text={() => (isObject ? description.text : (raw ?? toHex(value)))} />
        <button type="button" class="quiet" onClick={() => saveFile(new Blob([value]), fileName)}>
          Download
        </button>
      </div>
      <section class="code" tabIndex={0} aria-label="Value">
        {form === 'read' && (kind === 'JSON' || kind === 'YAML' || kind === 'Kubernetes')
          ? highlight(shown, kind === 'JSON' ? 'JSON' : 'YAML').map(({ text: piece, style }, index) =>
              style === undefined ? (
                piece
              ) : (
                <span key={index} class={`code-${style}`}>
                  {piece}
                </span>
              ),
            )
          : shown}
      </section>
      {isCut && (
        <button type="button" onClick={() => setShowsAll(true)}>
          Show all {formatCount(value.length)} bytes
        </button>
      )}
    </div>
  );
}

export interface Piece {
  readonly text: string;
  /** The CSS class for its colour, if any. */
  readonly style: 'name' | 'string' | 'literal' | undefined;
}

/** Longer texts are not highlighted, because a hundred thousand elements would slow the page down. */
const lengthMax = 60_000;

const patterns = {
  JSON: /(?<name>"(?:[^"\\]|\\.)*"(?=:))|(?<string>"(?:[^"\\]|\\.)*")|(?<literal>-?\d[\d.eE+-]*|\btrue\b|\bfalse\b|\bnull\b)/g,
  YAML: /(?<name>^[ -]*[\w./"-]+(?=:(?:\s|$)))|(?<literal>#.*$)/gm,
} as const;

/** Splits JSON or YAML into pieces for highlighting. */
export function highlight(text: string, kind: 'JSON' | 'YAML'): Piece[] {
  if (text.length > lengthMax) return [{ text, style: undefined }];
  const pieces: Piece[] = [];
  let end = 0;
  for (const match of text.matchAll(patterns[kind])) {
    if (match.index > end) pieces.push({ text: text.slice(end, match.index), style: undefined });
    const { name, string } = match.groups ?? {};
    pieces.push({ text: match[0], style: name !== undefined ? 'name' : string !== undefined ? 'string' : 'literal' });
    end = match.index + match[0].length;
  }
  pieces.push({ text: text.slice(end), style: undefined });
  return pieces;
}

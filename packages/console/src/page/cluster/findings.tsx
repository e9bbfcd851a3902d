import type { Finding } from '@quorate/diagnosis';
import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { Command } from '../parts/parts.tsx';
import { mayAdminister } from '../users/own-rights.ts';
import type { Alarm, ClusterView } from './cluster-state.ts';
import { Disarm } from './history-actions.tsx';
import { Prose } from './prose.tsx';

const levels = { critical: 'Critical', warning: 'Warning', unchecked: 'Unchecked', note: 'Note' } as const;

/** One line for each finding, which opens to show what to do. */
export function Findings({ view, findings }: { readonly view: ClusterView; readonly findings: readonly Finding[] }) {
  const [cleared, setCleared] = useState<Alarm>();
  // A finding stays open and keeps the focus while its figures change.
  const kinds = findings.map(({ condition, seen }) => `${condition} ${seen.replaceAll(/\b\d[\d.,]* \S+/g, '')}`);
  const keyAt = (at: number) => `${kinds[at]} ${kinds.slice(0, at).filter((kind) => kind === kinds[at]).length}`;
  return (
    <>
      {findings.length > 0 && (
        <section aria-label="Findings">
          <h2>Findings</h2>
          <ul class="findings">
            {findings.map((finding, at) => (
              <li key={keyAt(at)} class="findings-item">
                <FindingView finding={finding} onClear={setCleared} />
              </li>
            ))}
          </ul>
        </section>
      )}
      {cleared && <Disarm alarm={cleared} view={view} onClose={() => setCleared(undefined)} />}
    </>
  );
}

function FindingView({ finding, onClear }: { readonly finding: Finding; readonly onClear: (alarm: Alarm) => void }) {
  const { level, text, seen, steps, command, alarm } = finding;
  const headline = seen || text;
  const advice = text.slice(headline.length);
  const line = (
    <>
      <span class={`badge ${level}`}>{levels[level]}</span>
      <span>
        <Prose>{headline}</Prose>
      </span>
    </>
  );
  if (advice === '' && command === undefined && steps.length === 0) return <div class="line">{line}</div>;
  return (
    <details>
      <summary class="line">{line}</summary>
      <div class="advice">
        {advice !== '' && (
          <p>
            <Prose>{advice}</Prose>
          </p>
        )}
        {steps.map((step, at) => (
          <Fragment key={at}>
            <p>
              {steps.length > 1 && `${at + 1}. `}
              <Prose>{step.text}</Prose>
            </p>
            {step.command && <Command>{step.command}</Command>}
          </Fragment>
        ))}
        {command && <Command>{command}</Command>}
        {alarm && mayAdminister() && (
          <button type="button" onClick={() => onClear(alarm)}>
            Clear the alarm
          </button>
        )}
      </div>
    </details>
  );
}

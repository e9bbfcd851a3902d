import type { Finding } from '@quorate/diagnosis';
import { plural } from '../parts/format.ts';
import type { ClusterView } from './cluster-state.ts';
import { Prose } from './prose.tsx';

interface StatusLineProps {
  readonly view: ClusterView;
  readonly findings: readonly Finding[];
  /** Which member can be stopped. */
  readonly stopText: string;
}

/** How the cluster is, and whether a member can be stopped. */
export function StatusLine({ view: { members }, findings, stopText }: StatusLineProps) {
  const count = (wanted: Finding['level'], noun: string) => {
    const { length } = findings.filter(({ level }) => level === wanted);
    return length === 0 ? [] : [plural(length, noun)];
  };
  const problems = [...count('critical', 'critical problem'), ...count('warning', 'warning')].join(', ');
  // The most severe comes first.
  const worst = findings[0]?.level ?? 'note';
  const responding = members.filter(({ status }) => status !== undefined).length;
  return (
    <section aria-label="Status" class={`status ${worst === 'note' ? 'well' : worst}`}>
      <b class="headline">{problems || (worst === 'unchecked' ? 'Not fully checked' : 'Healthy')}</b>
      <span>
        {responding} of {plural(members.length, 'member')} responding
      </span>
      <span>
        <Prose>{stopText}</Prose>
      </span>
    </section>
  );
}

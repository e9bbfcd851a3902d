import { signal } from '@preact/signals';
import { joinFlags } from '@quorate/diagnosis';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { Command } from '../parts/parts.tsx';
import type { ClusterView } from './cluster-state.ts';
import { Prose } from './prose.tsx';

interface Awaited {
  /** What has happened, as a sentence. */
  readonly event: string;
  readonly id: string;
  /** The cluster may learn it only when the member starts. Empty if the user has not said it either. */
  readonly name: string;
}

/** The member that was last added or replaced on this page. */
export const awaited = signal<Awaited | undefined>(undefined);

/** Shows the flags that this member needs, until it has started or is removed. */
export function StartNotice({ view }: { readonly view: ClusterView }) {
  const { event = '', id, name = '' } = awaited.value ?? {};
  const member = view.members.find((each) => each.id === id && each.clientUrls.length === 0);
  const start = { key: 'member-down/join', member: 'it' } as const;
  return (
    <div aria-live="polite" class="notice">
      {member && (
        <div class="finding well">
          <span>
            <Prose>{`${event} ${name ? adviceOf(start) : adviceOf(start, 'member-down/unnamed')}`}</Prose>
          </span>
          <Command>{joinFlags({ ...member, name }, view.members)}</Command>
        </div>
      )}
    </div>
  );
}

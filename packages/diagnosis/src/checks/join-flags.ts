import { shellCommand } from '@quorate/go-text';
import type { ListedMember } from './cluster-view.ts';
import type { PlannedStep } from './finding.ts';

type Peer = Pick<ListedMember, 'id' | 'name' | 'peerUrls'>;

/**
 * The flags with which an added or replaced member joins. Its own may not do: those of a first member name only itself,
 * so it would found a cluster. NAME stands for a name that is not known. `members` may include the member.
 */
export function joinFlags(joining: Peer, members: readonly Peer[]): string {
  const name = joining.name || 'NAME';
  const taken = new Set([name]);
  // The list must have every member, but only the names' being different matters.
  const others = members
    .filter(({ id }) => id !== joining.id)
    .map((other) => {
      const label = /^[^,=]+$/.test(other.name) && !taken.has(other.name) ? other.name : other.id;
      taken.add(label);
      return { ...other, name: label };
    });
  const cluster = [...others, { ...joining, name }].flatMap((each) =>
    each.peerUrls.map((url) => `${each.name}=${url}`),
  );
  return shellCommand(
    `--name=${name}`,
    `--initial-cluster=${cluster}`,
    '--initial-cluster-state=existing',
    `--initial-advertise-peer-urls=${joining.peerUrls}`,
  );
}

/** How to start a member that the cluster expects. */
export function joinStep(joining: Peer, members: readonly Peer[]): PlannedStep {
  const start = { key: 'member-down/join', member: joining.name || 'it' } as const;
  return { advice: joining.name ? [start] : [start, 'member-down/unnamed'], command: joinFlags(joining, members) };
}

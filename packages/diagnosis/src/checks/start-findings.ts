import { ofRestarts } from '../conditions/of-restarts.ts';
import { type ClusterView, type MemberView, nameOf, namesOf } from './cluster-view.ts';
import { type Finding, found } from './finding.ts';
import { isDiskFull } from './machine-findings.ts';

const { cases } = ofRestarts['cannot-restart'];
const isCase = (check: string): check is keyof typeof cases => Object.hasOwn(cases, check);

/** What the members say would keep them from starting again. */
export function startFindings({ members }: ClusterView): Finding[] {
  return members.flatMap((member) =>
    [...Map.groupBy(member.start?.problems ?? [], ({ check }) => check)].map(([check, problems]) => {
      const peers = members.filter(({ id }) => problems.some(({ peerId }) => peerId === id));
      const reasons = [...new Set(problems.map(({ text }) => text.replace(/[.:]$/, '')))].join('; ');
      const seen =
        peers.length > 0
          ? `New connections from ${nameOf(member)} to ${namesOf(peers)} fail, although the old ones work, so a member that is restarted may not rejoin: ${reasons}.`
          : `${nameOf(member)} could not start again: ${reasons}.`;
      const key = isCase(check) ? (`cannot-restart/${check}` as const) : 'cannot-restart';
      return found(check === 'directories' ? 'critical' : 'warning', key, seen);
    }),
  );
}

/** Why a member would not return after a restart: what it has found, and what the others have found about it. */
export function obstaclesToReturn(member: MemberView, { members }: ClusterView): string[] {
  const nameWith = (id: string) => namesOf(members.filter((other) => other.id === id)) || id;
  const own = (member.start?.problems ?? []).map(({ text, peerId }) =>
    peerId ? `its new connections to ${nameWith(peerId)} fail (${text})` : text,
  );
  const incoming = members.flatMap((other) =>
    (other.start?.problems ?? [])
      .filter(({ peerId }) => peerId === member.id)
      .map(({ text }) => `new connections from ${nameOf(other)} fail (${text})`),
  );
  // A member that checks itself has tried these certificates.
  const refused = (member.start?.basis === 'outside' ? members : [])
    .filter((other) => other !== member && other.start?.basis === 'outside')
    .flatMap((other) => other.start?.problems.map(({ text }) => `it would not reach ${nameOf(other)} (${text})`) ?? []);
  return [...own, ...(isDiskFull(member) ? ['its disk is full'] : []), ...incoming, ...refused];
}

/** A sentence about what is not known of a member's next start, because it or its peers do not check that. */
export function uncheckedOf(member: MemberView, { members }: ClusterView): string | undefined {
  const outside = members.filter(({ start }) => start?.basis === 'outside');
  if (outside.includes(member)) {
    return 'It runs etcd, so its configuration, keys, CA files, directories and new connections to the others could not be checked.';
  }
  return outside.length > 0 ? `New connections to it from ${namesOf(outside)} could not be checked.` : undefined;
}

import { thresholds } from '../conditions/condition.ts';
import { type Certificate, type ClusterView, type MemberView, namesOf } from './cluster-view.ts';
import { type Finding, found } from './finding.ts';
import { formatDuration, plural } from './format.ts';

/** How long before its end a certificate is reported, in milliseconds. */
const warningMs = thresholds.certificateDays * 86_400_000;

/** More certificates of clients than this are only counted. */
const clientsMax = 5;

const kinds: Readonly<Record<string, string>> = { ca: 'CA', 'peer-ca': 'peer CA' };

interface Sighting extends Certificate {
  readonly member: MemberView;
}

/** One finding for each certificate that expires soon or has expired, however many members and files have it. */
export function certificateFindings({ members, timeMs }: ClusterView): Finding[] {
  const all = members.flatMap((member) => (member.certificates ?? []).map((each) => ({ ...each, member })));
  const expiring = all.filter(({ notAfterMs }) => notAfterMs - timeMs <= warningMs);
  const findings: Finding[] = [];
  let clients = 0;
  const byTime = expiring.sort((a, b) => a.notAfterMs - b.notAfterMs);
  for (const sightings of Map.groupBy(byTime, ({ fingerprint }) => fingerprint).values()) {
    // Members are clients of each other.
    const own = sightings.filter(({ use }) => use !== 'client');
    if (own.length > 0) findings.push(ownFinding(own, timeMs));
    else if (++clients <= clientsMax) findings.push(clientFinding(sightings, timeMs));
  }
  if (clients <= clientsMax) return findings;
  const text = `${plural(clients - clientsMax, 'more client certificate expires', 'more client certificates expire')} within ${formatDuration(warningMs / 1000)}.`;
  return [...findings, found('warning', 'certificate-expires/client', text)];
}

function ownFinding(sightings: readonly Sighting[], nowMs: number): Finding {
  const [{ subject, notAfterMs }] = sightings as readonly [Sighting];
  const uses = distinct(sightings.map(({ use }) => kinds[use] ?? use)).join(' and ');
  const members = namesOf(distinct(sightings.map(({ member }) => member)));
  const sources = distinct(sightings.map(({ source }) => source)).join(', ');
  const mayBeUnused = sightings.every(hasSuccessor);
  const seen = `The ${uses} certificate "${subject}" of ${members} (${sources}) ${whenText(notAfterMs, nowMs)}.`;
  if (mayBeUnused) return found('warning', 'certificate-expires/superseded', seen);
  return found(nowMs > notAfterMs ? 'critical' : 'warning', 'certificate-expires', seen);
}

/** Whether an authority shares its file with one that lasts longer. */
function hasSuccessor({ use, source, notAfterMs, member }: Sighting): boolean {
  const isLater = (other: Certificate) => other.use === use && other.source === source && other.notAfterMs > notAfterMs;
  return use.endsWith('ca') && (member.certificates ?? []).some(isLater);
}

function clientFinding(sightings: readonly Sighting[], nowMs: number): Finding {
  const [{ subject, source, notAfterMs }] = sightings as readonly [Sighting];
  const which = source === '' ? 'of a client, whose name only root may see,' : `"${subject}" of a client (${source})`;
  const seen = `The certificate ${which} ${whenText(notAfterMs, nowMs)}.`;
  return found(nowMs > notAfterMs ? 'critical' : 'warning', 'certificate-expires/client', seen);
}

function whenText(notAfterMs: number, nowMs: number): string {
  const day = new Date(notAfterMs).toISOString().slice(0, 10);
  const span = formatDuration(Math.abs(notAfterMs - nowMs) / 1000);
  return nowMs > notAfterMs ? `expired on ${day}, ${span} ago` : `expires on ${day}, in ${span}`;
}

function distinct<Item>(items: readonly Item[]): Item[] {
  return [...new Set(items)];
}

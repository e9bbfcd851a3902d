import type { ClusterMember } from '@quorate/snapshot/cluster';
import { hasRun, isMarkedForPromotion, successorOf } from '../../state/cluster/successor.ts';
import type { Findings } from '../decide.ts';
import type { ClusterView, MarkerFile } from './joiner.ts';

/** What a member without a usable log has found on its disk, and what the others have responded. */
export interface Survey {
  readonly isEmpty: boolean;
  readonly replacing: ClusterMember | undefined;
  readonly marker: MarkerFile | undefined;
  /** Whether its flags say to found a cluster. */
  readonly isFounder: boolean;
  readonly ownUrls: readonly string[];
  /** Every other member that the flags or the marker file name. One that is silent has no view. */
  readonly others: readonly { readonly urls: readonly string[]; readonly view: ClusterView | 'founding' | undefined }[];
}

/** What that says about the member. */
export interface Report extends Pick<Findings, 'peers'> {
  readonly detail?: string | false;
  readonly view?: ClusterView | undefined;
  readonly self?: ClusterMember | undefined;
  /** One member may lag behind. These checks, tried in order, would make a view certain. */
  readonly checks?: readonly ('quorum' | 'all-expect-it')[];
  /** The members to ask in those checks. */
  readonly askedUrls?: MarkerFile['otherUrls'];
}

/** Turns a survey into the finding `peers`. `certain` is the view that has passed one of the report's checks. */
export function reportOn(survey: Survey, certain?: ClusterView): Report {
  const { isEmpty, replacing, marker, isFounder, ownUrls, others } = survey;
  if (certain) {
    const self = selfIn(certain, ownUrls);
    const detail = !self && `the cluster has no member with the peer URLs ${ownUrls.join(',')}`;
    // Damaged files may be those of the very member that seems not to have run, unless the note rules that out.
    const unused = replacing && successorOf(replacing).id === self?.id ? 'successor' : 'unused';
    return { peers: !self ? 'unlisted' : hasRun(self) ? 'used' : unused, view: certain, self, detail };
  }
  const views = viewsIn(others);
  const selves = views.map((view) => selfIn(view, ownUrls));
  const silent = others.flatMap(({ urls, view }) => (view ? [] : [urls])).join(', ');
  // A first start may be needed for the quorum, so none can confirm it. Instead all others must agree, because any
  // one of them may be the only one that knows better.
  const isExpected = !silent && selves.every((self) => self && !hasRun(self) && !isMarkedForPromotion(self.id));
  if (isBlank(survey) && isExpected && (views[0] || isFounder))
    return { peers: 'founding', view: views[0], self: selves[0] };
  if (others.length === 0) return { peers: 'unknown' };
  const detail = silent && `no response from ${silent}`;
  const self = selves.find((each) => isEmpty && !replacing && isAdded(each, views));
  const view = self && views[selves.indexOf(self)];
  const running = others.flatMap(({ urls, view }) => (typeof view === 'object' ? [urls] : []));
  if (!view) return { peers: 'no-quorum', detail, checks: ['quorum'], askedUrls: running };
  // After a restore or `--force-new-cluster`, the marker file may name members of the old cluster. They have no say.
  const askedUrls = view.members.flatMap((each) => (each === self ? [] : [each.peerUrls]));
  const added = { peers: 'added', view, self, detail, askedUrls } as const;
  if (marker?.memberId !== self.id) return { ...added, checks: ['all-expect-it', 'quorum'] };
  // It has started here under this id, so a quorum knows best whether it has run, and nobody may be missing.
  return { ...added, checks: silent ? ['quorum'] : ['quorum', 'all-expect-it'] };
}

/** A machine that is added again still has the marker file of its former id, which says nothing about the new one. */
export function pastIn({ replacing, marker }: Survey, { peers, self }: Report): Findings['past'] {
  const isOfAnother = peers === 'added' && (marker?.memberId ?? self?.id) !== self?.id;
  return replacing ? 'replacing' : marker && !isOfAnother ? 'has-run' : 'none';
}

/** Whether nothing on its disk says that the member has run before. */
export function isBlank({ isEmpty, replacing, marker }: Pick<Survey, 'isEmpty' | 'replacing' | 'marker'>): boolean {
  return isEmpty && !replacing && !marker;
}

export function viewsIn(others: Survey['others']): ClusterView[] {
  return others.flatMap(({ view }) => (typeof view === 'object' ? [view] : []));
}

export function selfIn({ members }: ClusterView, ownUrls: readonly string[]): ClusterMember | undefined {
  return members.find(({ peerUrls }) => peerUrls.some((url) => ownUrls.includes(url)));
}

/** Whether `member add` has listed this member, and no view has seen it run. Founders and successors have a name. */
function isAdded(self: ClusterMember | undefined, views: readonly ClusterView[]): boolean {
  if (self?.name !== '' || isMarkedForPromotion(self.id)) return false;
  return !views.some(({ members }) => members.some((each) => each.id === self.id && hasRun(each)));
}

import { revisionOfFingerprint } from '@quorate/snapshot/cluster';
import type { ClusterView, JoinPeers, PeerAddress } from '../../boot/join/joiner.ts';
import { selfIn } from '../../boot/join/report-on.ts';
import { dataDiffers, decodeOrigin, type ShownOrigin } from '../../boot/origin.ts';
import type { Replica } from '../../replica/replica.ts';
import { hasRun } from '../../state/cluster/successor.ts';
import type { Rival } from './origin-rule.ts';

/** Time for another member to list its members, and again to show that it has a quorum, in milliseconds. */
const askTimeoutMs = 2000;

export interface OriginSurveyOptions {
  readonly member: Replica;
  /** `--initial-advertise-peer-urls` */
  readonly peerUrls: readonly string[];
  readonly peers: Pick<JoinPeers, 'view' | 'catchUp'>;
  /** Asks another member for the hash of its keys at a revision. */
  readonly hashOf: (urls: readonly string[], revision: number, timeoutMs: number) => Promise<unknown>;
}

/** What the member at an address has said. */
export interface Response extends PeerAddress {
  readonly view: ClusterView;
  readonly shown: ShownOrigin;
}

export interface FoundRival extends Rival, Response {
  /** False if it is a rival only because this member is alone, and does not know it. */
  readonly isOther: boolean;
}

export interface Survey {
  readonly rivals: readonly FoundRival[];
  /** The members of this one's cluster that have responded. */
  readonly own: readonly Response[];
  /** Whether anybody has not responded. */
  readonly isIncomplete: boolean;
}

/** Whether a member is the only voter of its cluster. */
export function isAlone({ id, state, isFounding }: Replica): boolean {
  const voters = state.membership.voters();
  return voters.length === 1 && voters[0]?.id === id && !isFounding;
}

export const restoredApart = 'the members were restored from different data';

/** Asks members and callers which cluster they belong to, and tells the gate whom it may admit. */
export class OriginSurvey {
  /** Whether any response has ever come from another cluster, even if its survey is still waiting for others. */
  hasSeenOther = false;
  readonly #options: OriginSurveyOptions;
  /** The member forgets it once it has elected itself. */
  readonly files: 'own' | 'retouched' | 'copied';
  /** Whether it had published itself before this start. Otherwise nobody can have seen it run. */
  readonly #hadRun: boolean;

  constructor(options: OriginSurveyOptions) {
    const { id, state, databaseNotes, isRetouched } = options.member;
    this.#options = options;
    this.#hadRun = state.membership.list().some((each) => each.id === id && hasRun(each));
    this.files = databaseNotes.log.doubt ? 'copied' : isRetouched ? 'retouched' : 'own';
  }

  async of(addresses: readonly PeerAddress[]): Promise<Survey> {
    const { gate, state } = this.#options.member;
    const responses = (await Promise.all(addresses.map((address) => this.#ask(address)))).flat();
    for (const { id } of addresses) if (!responses.some((each) => each.id === id)) gate.verdicts.delete(id);
    const [rivals, own]: [FoundRival[], Response[]] = [[], []];
    const sort = async (response: Response) => {
      const isOther = this.#isOther(response) || (await this.#vet(response, responses));
      const rival = await this.#asRival(response, isOther);
      if (rival) rivals.push(rival);
      else if (!isOther && state.membership.get(response.id)) own.push(response);
    };
    await Promise.all(responses.map(sort));
    return { rivals, own, isIncomplete: responses.length < addresses.length };
  }

  /**
   * What a member shows once it has applied this one's publication: the first origin with an id, or else one without.
   * Undefined if none responds.
   */
  async originOfQuorum(): Promise<ShownOrigin | undefined> {
    const { id, peerAddresses } = this.#options.member;
    const answers = peerAddresses.map(async (address) => {
      const [response] = (await this.#hasQuorum(address)) ? await this.#ask(address) : [];
      const hasSeenThis = response?.view.members.some((each) => each.id === id && hasRun(each));
      return response && hasSeenThis && !this.#isOther(response) ? response.shown : undefined;
    });
    const withId = answers.map((answer) => answer.then((shown) => (shown?.id ? shown : Promise.reject())));
    return Promise.any(withId).catch(async () => (await Promise.all(answers)).find(Boolean));
  }

  async #ask(address: PeerAddress): Promise<Response[]> {
    const view = await this.#options.peers.view(address.urls, askTimeoutMs).catch(() => undefined);
    if (view === undefined || view === 'founding') return [];
    const response = { ...address, view, shown: decodeOrigin(view) };
    this.hasSeenOther ||= this.#isOther(response);
    return [response];
  }

  #isOther({ view, shown }: Response): boolean {
    const { id, clusterId, gate } = this.#options.member;
    if (view.clusterId !== clusterId || gate.differsFrom(shown)) return true;
    if (gate.origin.id || gate.isFresh || shown.status !== 'serving') return false;
    // This member is from before origins had ids. A later cluster has removed it, or has never seen it run.
    const self = view.members.find((each) => each.id === id);
    return shown.kind === 'forced' ? !self : shown.kind === 'restored' && this.#hadRun && !!self && !hasRun(self);
  }

  /** Decides about a member whose origin leaves it open. Resolves with true if it belongs to another cluster. */
  async #vet(response: Response, all: readonly Response[]): Promise<boolean> {
    const { gate } = this.#options.member;
    if (!gate.needsAsking(response.id, response.shown)) return false;
    const problem = (await this.#ranBefore(response)) ?? (await this.#lacksRaise(response));
    gate.verdicts.set(response.id, problem ?? this.#cannotTell(response, all));
    this.hasSeenOther ||= problem !== undefined;
    return problem !== undefined;
  }

  async #ranBefore(response: Response): Promise<string | undefined> {
    const { id, gate, databaseNotes } = this.#options.member;
    const hasSeen = (wanted: bigint) => response.view.members.some((each) => each.id === wanted && hasRun(each));
    const problem = 'the members have different origins: one has run before the other was restored';
    const isUnsettled = gate.isFresh && !gate.origin.id;
    if (isUnsettled && databaseNotes.log.isNew) return hasSeen(id) ? problem : undefined;
    // This member may only be behind. Two clusters of the same members cannot both have had a quorum since.
    const isSuspect = isUnsettled ? hasSeen(id) : gate.isUnstartedFounder(response.id) && hasSeen(response.id);
    return isSuspect && !(await this.#hasQuorum(response)) ? problem : undefined;
  }

  /** etcd shows no origin. But if a restore has compacted this member's history, it must have compacted that one's. */
  async #lacksRaise({ urls, shown }: Response): Promise<string | undefined> {
    const { data } = this.#options.member.gate.origin;
    const revision = revisionOfFingerprint(data ?? '');
    if (shown.data || shown.status || !data?.includes(`,compacted=${revision},`) || revision < 2) return undefined;
    const lacks = await this.#options.hashOf(urls, revision - 1, askTimeoutMs).then(
      () => true,
      (error) => String(error).includes('future revision'),
    );
    const problem = `${restoredApart}: only one of them begins at revision ${revision}`;
    return lacks ? `${problem}. Restore all of them from the same snapshot, with the same program` : undefined;
  }

  /** Two members with different data would both follow a leader that shows none. */
  #cannotTell({ shown }: Response, all: readonly Response[]): string | undefined {
    const { gate, state, clusterId } = this.#options.member;
    const listed = all.filter(({ id, view }) => view.clusterId === clusterId && state.membership.get(id));
    if (shown.data || !gate.isFresh || !listed.some((each) => dataDiffers(gate.origin, each.shown))) return undefined;
    const agreeing = 1 + listed.filter((each) => each.shown.data === gate.origin.data).length;
    if (2 * agreeing > state.membership.voters().length) return undefined;
    return 'other members were restored from different data, and nothing shows which of it the sender has';
  }

  async #asRival(response: Response, isOther: boolean): Promise<FoundRival | undefined> {
    const { member, peerUrls } = this.#options;
    const { membership } = member.state;
    const { id, view, shown } = response;
    const hasSameClusterId = view.clusterId === member.clusterId;
    const listsId = hasSameClusterId && view.members.some((each) => each.id === member.id);
    const listsMember = listsId || selfIn(view, peerUrls) !== undefined;
    // A cluster that has a member which this one has removed is older than this one.
    const isLater = !membership.get(id) && !view.members.some((each) => membership.isRemoved(each.id));
    if (!isOther && !(isAlone(member) && isLater && listsMember)) return undefined;
    if (response.isCaller && !listsMember) return undefined;
    const hasSameOrigin = !isOther && this.#mayHaveSameOrigin(shown);
    // A copy that has served nobody gives up nothing, so it does not wait for the others to have a quorum.
    const isUnusedCopy = hasSameOrigin && this.files === 'copied' && !member.lifecycle.isAt('serving');
    const mayServe = shown.status === undefined || shown.status === 'serving' || view.members.length === 1;
    const hasQuorum = isUnusedCopy || (mayServe && (await this.#hasQuorum(response)));
    const isBlank = shown.isBlank ?? (shown.kind !== 'restored' && !view.members.some(hasRun));
    const { kind } = shown;
    return { ...response, isOther, kind, listsMember, hasSameClusterId, hasSameOrigin, isBlank, hasQuorum };
  }

  /** For origins that are not known to differ. Without both ids, a restore or a forced start looks like an old copy. */
  #mayHaveSameOrigin(theirs: ShownOrigin): boolean {
    const own = this.#options.member.gate.origin;
    if ((own.id && theirs.id) || this.files === 'copied') return true;
    if (own.kind === 'forced') return false;
    return own.data === theirs.data ? own.data !== undefined || !own.id : this.files === 'retouched';
  }

  #hasQuorum({ urls }: PeerAddress): Promise<boolean> {
    return this.#options.peers.catchUp(urls, askTimeoutMs).then(
      () => true,
      () => false,
    );
  }
}

import { type ClusterView, nameOf, stopAnswersOf } from '@quorate/diagnosis';

/** What the page says about stopping members. */
export interface StopOutlook {
  /** One sentence for all members. */
  readonly text: string;
  /** By the member's id. `canStop` is undefined if that is not known. */
  readonly answers: ReadonlyMap<string, { readonly canStop: boolean | undefined; readonly text: string }>;
}

/**
 * The answers of `doctor --can-stop`, with no yes that it might not give. Of a member that does not check itself,
 * `doctor` looks at the certificate of the peer URL, which a browser cannot do.
 */
export function stopOutlookOf(view: ClusterView): StopOutlook {
  const { answers, text: summary } = stopAnswersOf(view);
  // To offer only members that are down already would read as if there were one to spare.
  const hasNoneToSpare =
    answers.some(({ canStop }) => canStop) &&
    answers.every(({ canStop, member }) => member.status === undefined || canStop === false);
  const text = hasNoneToSpare ? 'No responding member can be stopped now.' : summary;
  const unchecked = answers.filter(
    ({ canStop, member }) =>
      canStop && member.start?.basis === 'outside' && member.peerUrls.some((url) => /^(https|unixs):/.test(url)),
  );
  const doubt = (names: readonly string[]) =>
    `Before you stop ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names)}, ask "quoratectl doctor --can-stop": this page cannot check peer certificates.`;
  const refusals = answers.every(({ canStop }) => canStop) ? '' : `${text} `;
  return {
    text: unchecked.length === 0 ? text : refusals + doubt(unchecked.map(({ member }) => nameOf(member))),
    answers: new Map(
      answers.map((answer) => [
        answer.member.id,
        unchecked.includes(answer) ? { canStop: undefined, text: doubt([nameOf(answer.member)]) } : answer,
      ]),
    ),
  };
}

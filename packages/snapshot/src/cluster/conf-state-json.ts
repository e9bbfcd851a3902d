import { ConfState } from '@quorate/protocol';

interface ConfStateDocument {
  readonly voters?: readonly bigint[] | null;
  readonly learners?: readonly bigint[] | null;
  readonly voters_outgoing?: readonly bigint[] | null;
  readonly learners_next?: readonly bigint[] | null;
  readonly auto_leave?: boolean;
}

/** Encodes the configuration as stored under `confState` in the `meta` bucket: Go's JSON of a raftpb.ConfState. */
export function encodeConfState(state: ConfState): string {
  const ids = (list: readonly bigint[]) => list.map((id) => JSON.rawJSON(id.toString()));
  return JSON.stringify({
    ...(state.voters.length > 0 ? { voters: ids(state.voters) } : {}),
    ...(state.learners.length > 0 ? { learners: ids(state.learners) } : {}),
    ...(state.votersOutgoing.length > 0 ? { voters_outgoing: ids(state.votersOutgoing) } : {}),
    ...(state.learnersNext.length > 0 ? { learners_next: ids(state.learnersNext) } : {}),
    auto_leave: state.autoLeave,
  });
}

/** Decodes the output of `encodeConfState`. Throws a SyntaxError for malformed JSON. */
export function decodeConfState(text: string): ConfState {
  const document = JSON.parse(text, (_key, value, context) =>
    typeof value === 'number' ? BigInt(context.source ?? value) : value,
  ) as ConfStateDocument;
  return ConfState.create({
    voters: [...(document.voters ?? [])],
    learners: [...(document.learners ?? [])],
    votersOutgoing: [...(document.voters_outgoing ?? [])],
    learnersNext: [...(document.learners_next ?? [])],
    autoLeave: document.auto_leave ?? false,
  });
}

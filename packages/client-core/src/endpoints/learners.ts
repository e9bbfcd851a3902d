import type { Member } from '@quorate/protocol';
import { methodRows, rowFor } from '@quorate/protocol/conventions';

/** Whether every learner serves a request, also one that runs etcd. */
export function isServedByLearners(path: string, isSerializable: boolean): boolean {
  const row = methodRows.get(path);
  return row?.learners === 'all' && rowFor(row, { serializable: isSerializable } as never).learners === 'all';
}

/** The client URLs of the voting members. */
export function urlsOfVoters(members: readonly Member[]): readonly string[] {
  return members.filter(({ isLearner }) => !isLearner).flatMap(({ clientUrls }) => clientUrls);
}

import { Member, services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { badArguments } from '../../ctl-error.ts';
import { parseInteger } from '../../text/parse-integer.ts';

interface Named {
  readonly id: bigint;
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/** The members that have this word as their name, or as their id in any spelling that etcdctl takes. */
export function membersCalled<Each extends Named>(word: string, members: readonly Each[]): Each[] {
  const id = /^[0-9a-f]+$/i.test(word) ? BigInt(`0x${word}`) : undefined;
  return members.filter((member) => member.id === id || (word !== '' && member.name === word));
}

/**
 * The member that a word on the command line stands for, if there is one.
 *
 * @throws {CtlError} if it fits several
 */
export function memberCalled<Each extends Named>(word: string, members: readonly Each[]): Each | undefined {
  const called = membersCalled(word, members);
  if (called.length <= 1) return called[0];
  // With a zero in front, an id is no longer the name of another member.
  const ids = called.map(({ id }) => (hexId(id) === word ? `0${word}` : hexId(id)));
  throw badArguments(
    `several members are called "${word}": ${listOf(called)}`,
    `Give the ID instead: ${ids.join(' or ')}.`,
  );
}

/** The members' names and ids. A member that has never started may have only its URLs. */
export function listOf(members: readonly Named[]): string {
  return members.map(({ id, name, peerUrls }) => `${name || peerUrls.join()} (${hexId(id)})`).join(', ');
}

/**
 * Looks up a name or an id. The list needs no quorum, and may be old, or that of a proxy. So an id that it lacks is
 * left to the server.
 *
 * @param etcdctlText etcdctl's message for a word that is not an id, from Go's reason
 * @throws {CtlError}
 */
export async function findMember(
  { tool }: CommandContext,
  cluster: Cluster,
  word: string,
  etcdctlText: (reason: string) => string,
): Promise<Member> {
  const { members } = await cluster.read(services['etcdserverpb.Cluster'].MemberList, { linearizable: false });
  const refuse = (reason: string) =>
    badArguments(
      tool.showsHints ? `no member is called "${word}"` : etcdctlText(reason),
      `Name one of ${listOf(members)}.`,
    );
  return memberCalled(word, members) ?? Member.create({ id: parseInteger(word, 16, 'uint64', refuse) });
}

/** What may be gone or newly required since a release, by the start of its path, and why no program notices. */
export const harmlessLosses: Readonly<Record<string, string>> = {
  'grpc-server.PacedSocket(1).offer(0).':
    'The argument was a `ClientTurns`, which still takes these. It may be any `Turns` in addition.',
  'grpc-server type ClientTurns.offer(0) needs .takeTurn': 'Only an additional kind of argument needs it.',
  'certificates type Authorities.has(0) needs .policies': 'Only the package itself makes these facts.',
  'member type Member.databaseNotes.follow(0).': 'It needs less of its argument, and still takes the whole.',
  'member.CorruptionChecks(0).': 'The same.',
  'member type Member.databaseNotes.note(0).':
    'It stores these as before. Its type points to the asserted transitions.',
  'member type MemberOptions.onApplied needs (1)': 'Only the member calls it, and a callback may ignore an argument.',
  'member type GivenMemberOptions.onApplied needs (1)': 'The same.',
  'member type Member.stopTasks': 'It was protected, and the private constructor rules out a subclass.',
  'sharing.limits.appendBytes.unit': 'It was always `bytes`, and its type says so.',
};

/** What may be gone or newly required since the newest release, by the start of its path, and why nobody notices. */
export const harmlessLosses: Readonly<Record<string, string>> = Object.fromEntries([
  ...[
    'peer type HttpPeerTransport.onStranger',
    'peer type HttpPeerTransport.noteFingerprint',
    'peer type HttpPeerTransport.fingerprintOf',
    'member type GivenMemberOptions.createTransport(0)',
    'member type Member.databaseNotes.',
    'member.Member.open(0).joiner',
  ].map((path) => [path, 'the origin has replaced it, and no page of the manual shows it']),
  ...['UntimedChanges', 'FoundMoment.untimed', 'OpenMoment.untimed', 'RestoredBackup.untimed'].map((name) => [
    `backup type ${name}`,
    'such a time is refused, and no page of the manual shows it',
  ]),
  ['grpc-server.WatchStream(2)', 'the server makes the calls, and no page of the manual shows another one'],
  ['client-core type Rotation.replace(1)', 'members must extend MemberHealth, from which they inherit it'],
]);

/** Members of a release that may be gone, by the start of their path, each with the reason why no program notices. */
export const harmlessLosses: Readonly<Record<string, string>> = {
  'grpc-server.PacedSocket(1).offer(0).':
    'The argument was a `ClientTurns`, which still takes these. It may be any `Turns` in addition.',
  'sharing.limits.appendBytes.unit': 'It was always `bytes`, and its type says so.',
};

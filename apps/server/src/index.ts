// Runs a member in this process.

export { type EmbeddedMember, type StartMemberOptions, startMember } from './embed/start-member.ts';
export { quorateVersion } from './version.ts';

// For programs that embed a member or assemble their own: configuration, log, TLS, identities.

export type { ConfigNotice } from './config/config-error.ts';
export { ConfigError, type ConfigErrorCode } from './config/config-error.ts';

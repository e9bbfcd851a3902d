export { callUnary, openChannel, type UnaryMethod } from './client/unary-call.ts';
export { Authority, type CertificateFiles } from './cluster/certificates.ts';
export { type MemberOptions, MemberProcess } from './process/member-process.ts';
export { type ServerKind, serverProgram } from './programs/server-program.ts';
export { PackedProject } from './release/packed-project.ts';

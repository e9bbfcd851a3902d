/** Server processes, certificates and etcd's own programs, shared with the server's end-to-end tests. */
export { Chooser } from '../../../../tools/differential/src/requests/chooser.ts';
export { Authority, type CertificateFiles, tlsFlags } from '../../../../tools/e2e/src/cluster/certificates.ts';
export { Cluster } from '../../../../tools/e2e/src/process/cluster.ts';
export { MemberProcess } from '../../../../tools/e2e/src/process/member-process.ts';
export { startProxy } from '../../../../tools/e2e/src/process/start-proxy.ts';
export { inRepository } from '../../../../tools/e2e/src/programs/repository.ts';

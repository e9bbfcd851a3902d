// What the simulator runs of the server.

export { createEtcdBackend } from './compose/backend/etcd-backend.ts';

export { createConnectionOn } from './connection/connect.ts';
export type { ClientMachine } from './connection/endpoint.ts';

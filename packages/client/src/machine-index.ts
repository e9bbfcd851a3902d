// For the simulator, which passes in the clock, the randomness and the channels.

export { connectivityState } from '@grpc/grpc-js';
export { createConnectionOn } from './connection/connect.ts';
export type { ClientMachine } from './connection/endpoint.ts';

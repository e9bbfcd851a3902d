export { readSocket } from './transport/read-socket.ts';

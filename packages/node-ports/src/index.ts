export { NodeClock } from './node-clock.ts';
export { NodeDisk } from './node-disk.ts';
export { NodeRandom } from './node-random.ts';
export { ProgramOutput } from './program-output.ts';

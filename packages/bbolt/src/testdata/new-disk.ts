import { SimulatedDisk } from '@quorate/ports/simulated';

/** A disk that has the directory `d`. */
export function newDisk(): SimulatedDisk {
  const disk = new SimulatedDisk();
  disk.place('d/other', new Uint8Array(0));
  return disk;
}

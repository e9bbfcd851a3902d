// The ports in virtual time, from a seed.

export type { DiskOperation, Fault, FaultPlan, OperationKind } from './simulated/disk/operation.ts';
export { SimulatedDisk, type SimulatedDiskOptions, type Survival } from './simulated/disk/simulated-disk.ts';
export { type DiskCheck, diskChecks } from './simulated/disk-checks/disk-checks.ts';
export { largeValueSizes } from './simulated/large-values.ts';
export { SeededRandom } from './simulated/seeded-random.ts';
export { VirtualClock } from './simulated/virtual-clock.ts';

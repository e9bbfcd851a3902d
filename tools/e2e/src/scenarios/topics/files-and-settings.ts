import type { Scenario } from '../suite/scenario.ts';

/** Certificates, keys and the settings of the process. */
export const filesAndSettings: readonly Scenario[] = [];

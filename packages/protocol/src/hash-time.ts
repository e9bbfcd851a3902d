/** Time for a member to hash its keys while nobody waits, in milliseconds: enough for 30 GB on a busy member. */
export const patientHashMs = 600_000;

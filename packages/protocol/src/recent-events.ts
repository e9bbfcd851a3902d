/** For how many minutes `quorate_recent_events` counts each kind of event. */
export const recentEventMinutes = {
  failover: 15,
  'backup-restart': 180,
  'backup-eviction': 1440,
  stall: 15,
  pause: 15,
} as const;

export type RecentEvent = keyof typeof recentEventMinutes;

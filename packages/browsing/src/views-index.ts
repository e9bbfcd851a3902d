// What the console and the command line both show. This entry loads no library.

export { type ActivityTable, activitySummary, activityTables, type MemberActivity } from './activity-tables.ts';
export { doubtOfLocalTime } from './local-time.ts';
export { type UsageRow, type UsageView, usageView } from './usage-view.ts';

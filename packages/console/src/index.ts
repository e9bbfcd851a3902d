export { measuredMetrics } from './measurements/measurement.ts';
export { historyIntervalMs, MeasurementHistory } from './measurements/measurement-history.ts';
export { type ConsoleAccess, type ConsoleOptions, consoleAccesses, consoleHandler } from './server/console-handler.ts';
export { searchHandler } from './server/search/search-on-demand.ts';

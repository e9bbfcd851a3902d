// Apart from the checks, because every member loads this at its start.

export { type Histogram, histogramOf, quantileBetween, readMetrics, type Sample } from './checks/metrics-text.ts';

import type { AuditLog } from '../audit/audit-log.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { counters, gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

export function logMetrics(log: RootLogger, auditLog: AuditLog | undefined): MetricGroup {
  return {
    families: [
      counters('quorate_log_lines_lost_total', 'Lines that could not be written to a log.', () => [
        [{ log: 'server' }, log.lostLines?.() ?? 0],
        [{ log: 'audit' }, auditLog?.lostLines ?? 0],
      ]),
      gauges('quorate_log_failing', '1 while a log cannot be written.', () => [
        [{ log: 'server' }, Number(log.isLosing?.() ?? false)],
        [{ log: 'audit' }, Number(auditLog?.isLosing ?? false)],
      ]),
    ],
  };
}

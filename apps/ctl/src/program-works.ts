import type { ProgramWorks } from '@quorate/ctl';

/** The commands for database files, backups and the web console. Each is loaded when it is called. */
export const programWorks: ProgramWorks = {
  // As in package.json, which is not available to a bundle. `npm run release:version` writes both.
  version: '0.4.0',
  defrag: async () => (await import('./database/defrag.ts')).defrag,
  hashKv: async () => (await import('./database/hash-kv.ts')).hashKv,
  migrate: async () => (await import('./database/migrate.ts')).migrate,
  console: async () => (await import('./console/console.ts')).serveConsole,
  shadow: async () => (await import('./shadow/shadow.ts')).shadow,
  usage: async () => ({
    openFile: (await import('./usage/open-usage-file.ts')).openUsageFile,
    scan: (await import('./usage/scan-usage.ts')).scanUsage,
    inSnapshot: (await import('./usage/in-snapshot.ts')).inSnapshot,
  }),
  backup: {
    list: async () => (await import('./backup/list.ts')).listBackups,
    restore: async () => (await import('./backup/restore.ts')).restoreFromBackup,
    diff: async () => (await import('./backup/diff.ts')).diffSince,
    recover: async () => (await import('./backup/recover.ts')).recoverKeys,
    verify: async () => (await import('./backup/verify.ts')).verifyBackup,
    base: async () => (await import('./backup/base.ts')).takeBaseBackup,
    remove: async () => (await import('./backup/remove.ts')).removeBackups,
    run: async () => (await import('./backup/run.ts')).runBackups,
  },
};

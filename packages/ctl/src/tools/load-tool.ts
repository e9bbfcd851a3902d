import type { Tool } from '../command-spec.ts';

/** The names under which the program can be called. */
export const toolNames = ['quoratectl', 'etcdctl', 'etcdutl'] as const;
export type ToolName = (typeof toolNames)[number];

/** The tool for a program name. Defaults to `quoratectl`, whose command `version` also prints `programVersion`. */
export async function loadTool(name: string, programVersion?: string): Promise<Tool> {
  if (name === 'etcdctl') return (await import('./etcdctl.ts')).etcdctl;
  if (name === 'etcdutl') return (await import('./etcdutl.ts')).etcdutl;
  return (await import('./quoratectl.ts')).quoratectl(programVersion);
}

import { open } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { type ClusterSource, type Finding, isUnknownMethod, type MemberView, nameOf, noted } from '@quorate/diagnosis';
import { createTar } from 'nanotar';

/** Text files by their paths in the bundle. */
export type Files = readonly (readonly [path: string, text: string])[];

/** Collects what a member can tell. `findings` say what it could have told, but did not. */
export async function memberFiles(
  source: ClusterSource,
  member: MemberView,
): Promise<{ files: Files; findings: Finding[] }> {
  const { metrics, prefixQuotas: _, ...state } = member;
  const files: [string, string][] = [['status.json', `${JSON.stringify(state, null, 2)}\n`]];
  const findings: Finding[] = [];
  if (metrics !== undefined) files.push(['metrics.txt', metrics]);
  const lacks = `The bundle lacks the settings and the log of ${nameOf(member)}`;
  if (member.status !== undefined) {
    try {
      const report = await source.call<{ settings?: string; log?: string }>('support/report', {}, member.id);
      files.push(['settings.json', `${report.settings}\n`], ['log.jsonl', report.log ?? '']);
      const history = await source.fetchText('metrics/history', member.id).catch((error: Error) => error);
      if (typeof history === 'string') files.push(['metrics-history.json', history]);
      // Only a member with a console keeps one.
      else if (!isUnknownMethod(history)) {
        const text = `The bundle lacks the history of the metrics of ${nameOf(member)}: ${history.message}.`;
        findings.push(noted('unchecked', text));
      }
    } catch (error) {
      findings.push(
        isUnknownMethod(error as Error)
          ? noted('note', `${lacks}, which does not offer them.`)
          : noted('unchecked', `${lacks}: ${(error as Error).message}. They need the role root.`),
      );
    }
  }
  // A member's name can be any text, so its id names the folder.
  return { files: files.map(([name, text]) => [`${member.id}/${name}`, text]), findings };
}

/** Packs files into a folder of a compressed archive. Their paths are short, and ASCII. */
export function tarGzip(folder: string, files: Files, time: Date): Uint8Array {
  const entries = files.map(([path, data]) => ({ name: `${folder}/${path}`, data }));
  return gzipSync(createTar(entries, { attrs: { mode: '600', uid: 0, gid: 0, mtime: time.getTime() } }));
}

/** Writes a file that only its owner may read, even if it existed. A device or a pipe keeps its mode. */
export async function writePrivately(path: string, content: Uint8Array): Promise<void> {
  // Appending keeps the old content if the mode cannot be changed.
  await using file = await open(path, 'a', 0o600);
  if ((await file.stat()).isFile()) {
    await file.chmod(0o600);
    await file.truncate();
  }
  await file.writeFile(content);
}

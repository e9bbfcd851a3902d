import { blankComments } from '../repository/blank-comments.ts';
import type { Finding, Repository } from '../repository/repository.ts';
import { isSource, isTestCode } from '../repository/source-kind.ts';
import { splitArguments } from './long-timers.ts';

/** Where a member and a proxy get their one `Sharing`, and the default for programs that open a member themselves. */
const creators = new Set([
  'packages/member/src/assembly/start-member.ts',
  'apps/server/src/grpc-proxy/grpc-proxy-command.ts',
  'packages/member/src/state/member-state.ts',
]);

/** Public functions that create a private scheduler and private budgets for a program that passes none. */
const withDefault =
  /(?:new (?:GrpcServer|ClientListener|Lessor|PastPoints)|(?:Store|Member)\.open|(?<![\w.])(?:etcdServices|withMemberRouting|restoreBackup|openPoint)|database\.defragment|RestoredKeys\.scan|\.buildIndex)\(/g;

/** Finds parts of the server that would run outside its scheduler and its memory limit. */
export function passedSharing(repository: Repository): Finding[] {
  const paths = repository.paths.filter(
    (path) => isSource(path) && !isTestCode(path) && /^(apps\/server|packages\/member)\/src\/(?!.*bench\/)/.test(path),
  );
  return paths.flatMap((path) => {
    const code = blankComments(repository.text(path));
    const created = creators.has(path) ? [] : [...code.matchAll(/new (?:Sharing|Turns)\(/g)];
    const omitted = [...code.matchAll(withDefault)].filter(
      ({ 0: call, index }) => !/\b(sharing|turns|pace)\b/.test(splitArguments(code, index + call.length).join()),
    );
    return [...created, ...omitted].map(({ 0: call, index }) => ({
      path,
      line: code.slice(0, index).split('\n').length,
      problem: `${call}…) has a scheduler or budget of its own: pass the member's \`sharing\``,
    }));
  });
}

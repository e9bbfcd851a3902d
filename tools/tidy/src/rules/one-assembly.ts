import { blankComments } from '../repository/blank-comments.ts';
import { type Finding, findLines, type Repository } from '../repository/repository.ts';
import { isSource, isTestCode } from '../repository/source-kind.ts';

/** Opening a member, publishing or handing over for it, and creating what `runMember` keeps going beside it. */
const assembling =
  /\bMember\.open\(|\bmember\.(?:publish|handOver)\(|\bnew (?:CorruptionChecks|Defragmenter|BackupWriter|BackupVerifier)\(/;

/** This simulation has stores and backups, but no members. */
const withoutMembers = 'tools/simulator/src/backup-days/';

/** Finds code of the server or the simulator that assembles a member itself, so that the two could differ. */
export function oneAssembly(repository: Repository): Finding[] {
  return repository.paths
    .filter((path) => /^(apps\/server|tools\/simulator)\/src\//.test(path) && !path.startsWith(withoutMembers))
    .filter((path) => isSource(path) && !isTestCode(path))
    .flatMap((path) =>
      findLines(
        path,
        blankComments(repository.text(path)),
        assembling,
        (match) => `${match}…) assembles a member: leave that to \`runMember\` in packages/member/src/assembly`,
      ),
    );
}

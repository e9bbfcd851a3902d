import { mutants } from '../../../simulator/src/mutants/mutants.ts';
import { plant, sourcesWith } from '../../../simulator/src/mutants/plant.ts';
import type { MemberOptions } from '../process/member-process.ts';
import { inRepository } from '../programs/repository.ts';

/** A member that runs from source, with one of the simulator's bugs patched in at load time. */
export function mutantMember(name: string): MemberOptions {
  const mutant = mutants.find((each) => each.name === name);
  if (!mutant) throw new Error(`the simulator has no bug ${name}`);
  return {
    kind: 'quorate',
    program: [
      inRepository('node_modules/.bin/node'),
      '--conditions=@quorate/source',
      inRepository('apps/server/src/main.ts'),
    ],
    environment: plant(sourcesWith(mutant.edits)),
  };
}

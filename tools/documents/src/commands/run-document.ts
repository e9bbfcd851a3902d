import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readSteps, type Step } from '../markdown/steps.ts';
import { isSameOutput } from './same-output.ts';
import { splitCommands } from './split-commands.ts';
import { Terminal } from './terminal.ts';

/** How much of a failed command's output to show. A member's log can be long. */
const outputCharactersMax = 2_000;

/** Where to run a document. */
export interface Place {
  /** An empty folder. */
  readonly folder: string;
  /** The root of a clone, for documents that need one. */
  readonly clone: string;
  readonly environment: NodeJS.ProcessEnv;
}

/**
 * Runs a document's commands in order. If some do not do what the document says, throws an error with their lines and
 * output. It goes on after a different output, but not after a command that fails.
 */
export async function runDocument(path: string, place: Place): Promise<void> {
  const { inClone, steps } = readSteps(readFileSync(path, 'utf8'));
  const folder = inClone ? place.clone : place.folder;
  const terminal = new Terminal(folder, place.environment);
  const problems: string[] = [];
  try {
    for (const step of steps.filter(({ notRun }) => notRun === undefined)) {
      const printed = await runStep(step, terminal, folder);
      if (step.output === undefined || isSameOutput(step.output, printed)) continue;
      problems.push(
        `line ${step.line}: the output differs. The document shows:\n${step.output}\nPrinted was:\n${printed}`,
      );
    }
  } catch (error) {
    problems.push((error as Error).message);
  } finally {
    await terminal.pressCtrlC();
  }
  if (problems.length > 0) throw new Error(`${path}: ${problems.join('\n')}`);
}

/** Resolves with what the step's commands have printed. */
async function runStep(step: Step, terminal: Terminal, folder: string): Promise<string> {
  if (step.afterCtrlC === true) await terminal.pressCtrlC();
  // The output that the document shows is not that of these commands, so they may not fail.
  const { output: _, ...unseen } = step;
  for (const preparation of step.before) {
    if (preparation.kind === 'file') {
      const file = join(folder, preparation.name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, preparation.text);
    } else {
      for (const command of splitCommands(preparation.commands)) await runCommand(command, unseen, terminal);
    }
  }
  for (const [name, expression] of step.placeholders) await runCommand(`${name}=${expression}`, step, terminal);
  let printed = '';
  const commands = splitCommands(step.commands);
  for (const [at, command] of commands.entries()) {
    const { output, status } = await runCommand(withPlaceholders(command, step), step, terminal, step.until);
    printed += output;
    // In the same terminal, the next command can only start once this one has ended.
    if (status === 'runs on' && !isInBackground(command) && at < commands.length - 1) await terminal.pressCtrlC();
  }
  return printed;
}

/** Runs a command. It may fail only if the document shows its output. */
async function runCommand(command: string, step: Step, terminal: Terminal, until?: string) {
  const outcome = await terminal.run(command, until);
  if (typeof outcome.status === 'number' && outcome.status !== 0 && step.output === undefined) {
    throw new Error(
      `line ${step.line}: ${command.trim()}\nended with status ${outcome.status}:\n${outcome.output.slice(-outputCharactersMax)}`,
    );
  }
  return outcome;
}

function isInBackground(command: string): boolean {
  return /&\s*(#.*)?$/.test(command);
}

function withPlaceholders(command: string, { placeholders }: Step): string {
  return [...placeholders.keys()].reduce(
    (text, name) => text.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), `\${${name}}`),
    command,
  );
}

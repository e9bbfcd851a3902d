/** The flags of a program, and what it does with them. */
export interface FlagReader<Flag> {
  /** The flag with this name; undefined if there is none. `value` is what follows after `=`. */
  find(name: string, value: string | undefined): Flag | undefined;
  /**
   * The flag with this one-letter name. Without this function, `-name` is the same as `--name`, and the first word that
   * is not a flag ends the flags.
   */
  findShort?(letter: string): Flag | undefined;
  /** Whether the flag takes a value only after `=`, and otherwise means `true`. */
  isSwitch(flag: Flag): boolean;
  /** Accepts a flag that was given. */
  set(flag: Flag, value: string): void;
  /** Throws an error with this message, which is Go's. */
  refuse(message: string): never;
}

/** The arguments that are not flags. */
export interface ParsedWords {
  readonly args: string[];
  /** The number of arguments before `--`. */
  readonly argsBeforeDash: number | undefined;
  /** `--help` or `-h` was given, and the program has no such flag. What follows has not been parsed. */
  readonly wantsHelp: boolean;
}

/**
 * Parses a command line as etcd's programs do. The server uses Go's `flag`, and the others pflag, for which `findShort`
 * exists: flags can stand anywhere before `--`, and short ones can be combined. Node's `parseArgs` and the libraries
 * that we know read some of these lines differently, and have error texts of their own.
 */
export function parseArguments<Flag>(words: readonly string[], reader: FlagReader<Flag>): ParsedWords {
  const rest = [...words];
  const args: string[] = [];
  const dashes = reader.findShort ? '--' : '-';

  const next = (flag: string) => rest.shift() ?? reader.refuse(`flag needs an argument: ${flag}`);

  /** Returns true for a request for help. */
  const readLong = (word: string): boolean => {
    const [, name = '', value] = /^--?([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === '' || name.startsWith('-')) reader.refuse(`bad flag syntax: ${word}`);
    const flag = reader.find(name, value);
    if (flag !== undefined) reader.set(flag, value ?? (reader.isSwitch(flag) ? 'true' : next(dashes + name)));
    else if (name !== 'help') reader.refuse(`unknown flag: --${name}`);
    return flag === undefined;
  };

  const readShort = (word: string): boolean => {
    for (let position = 1; position < word.length; position++) {
      const letter = word[position] ?? '';
      const after = word.slice(position + 1);
      const flag = reader.findShort?.(letter);
      if (flag === undefined) {
        if (letter !== 'h') reader.refuse(`unknown shorthand flag: '${letter}' in ${word}`);
        return true;
      }
      if (after.startsWith('=') || !reader.isSwitch(flag)) {
        reader.set(flag, after.replace(/^=/, '') || next(`'${letter}' in ${word}`));
        return false;
      }
      reader.set(flag, 'true');
    }
    return false;
  };

  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') return { args: [...args, ...rest], argsBeforeDash: args.length, wantsHelp: false };
    if (word.length > 1 && word.startsWith('-')) {
      const wantsHelp = reader.findShort && !word.startsWith('--') ? readShort(word) : readLong(word);
      if (wantsHelp) return { args, argsBeforeDash: undefined, wantsHelp };
    } else if (reader.findShort) args.push(word);
    else return { args: [word, ...rest], argsBeforeDash: undefined, wantsHelp: false };
  }
  return { args, argsBeforeDash: undefined, wantsHelp: false };
}

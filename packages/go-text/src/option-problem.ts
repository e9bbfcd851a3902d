/** The names of all options of a type, so that the compiler keeps the list complete. */
export type OptionNames<Options> = { readonly [Name in keyof Options]-?: true };

/**
 * Says what is wrong if `options` is not an object or has an unknown name. A misspelt option must not be ignored,
 * because it may be the one that makes a key expire or data last. Allocates nothing if all is well.
 *
 * @param what the function that takes the options
 */
export function optionProblem(what: string, options: unknown, known: object): string | undefined {
  if (options === undefined) return undefined;
  // A promise, a signal or a map has no names of its own to find fault with.
  if (typeof options !== 'object' || options === null || Symbol.toStringTag in options || Array.isArray(options)) {
    return `the options of ${what} must be an object, got ${kindOf(options)}. ${listOf(known)}`;
  }
  for (const name in options) {
    if (Object.hasOwn(known, name) || !Object.hasOwn(options, name)) continue;
    const isPlain = [undefined, 'Object'].includes(options.constructor?.name);
    return `${what} has no option ${JSON.stringify(name)}${isPlain ? '' : `, found in ${kindOf(options)}`}. ${listOf(known)}`;
  }
  return undefined;
}

function listOf(known: object): string {
  return `Its options are ${Object.keys(known).join(', ')}`;
}

/** Shows no value, which may be a password. */
function kindOf(value: unknown): string {
  if (value === null) return 'null';
  return typeof value === 'object' ? `an instance of ${value.constructor?.name}` : `a ${typeof value}`;
}

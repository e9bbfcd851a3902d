/** A limit that is fixed in production. A simulation may lower it, so that little data reaches the code beyond it. */
export interface Knob {
  readonly max: number;
}

const knobs: { name: string; limit: { max: number }; usual: number; small: number }[] = [];

/**
 * Declares a knob. Read `max` where it is used, and not while a module is loaded.
 *
 * @param limit the value in production, or an object that has it
 * @param small the lowest value that the code must work with, as it must with that value doubled any number of times
 */
export function knob(name: string, limit: number | Knob, small: number): Knob {
  const declared = typeof limit === 'number' ? { max: limit } : limit;
  knobs.push({ name, limit: declared, usual: declared.max, small });
  return declared;
}

/**
 * Sets all knobs in this process, while no member runs. Those for which `choose` returns nothing are as in production.
 */
export function turnKnobs(choose: (name: string, small: number) => number | undefined = () => undefined): void {
  for (const { name, limit, usual, small } of knobs) limit.max = Math.min(usual, choose(name, small) ?? usual);
}

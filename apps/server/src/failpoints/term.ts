/** What a term does when it is triggered. */
export type Action =
  | { readonly kind: 'off' }
  | { readonly kind: 'break' }
  | { readonly kind: 'panic'; readonly text: string }
  | { readonly kind: 'print'; readonly text: string }
  | { readonly kind: 'return'; readonly text: string }
  | { readonly kind: 'sleep'; readonly ms: number };

/** `25.0%` (with this probability, stored as a number from 0 to 1) or `3*` (only the first three times). */
export type Condition = { readonly kind: 'share'; readonly share: number } | { kind: 'times'; left: number };

/** One link of a chain `a->b`: it is triggered if all its conditions allow it; otherwise the next one is tried. */
export interface Term {
  readonly conditions: readonly Condition[];
  readonly action: Action;
}

/** Thrown for a text that is not a valid chain of terms. */
export class TermError extends Error {
  override readonly name = 'TermError';
}

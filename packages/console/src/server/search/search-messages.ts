/** What to look for, as JSON in the body of a request. Bytes are in base64. */
export interface SearchRequest {
  readonly text: string;
  readonly in: 'names' | 'values';
  /** 0 for the latest. */
  readonly revision?: number;
  readonly ranges: readonly { readonly key: string; readonly end: string }[];
}

/** What a line of the response holds. */
export interface SearchProgress {
  readonly matches: readonly { readonly key: string; readonly excerpt?: string }[];
  /** Number of keys looked at so far. */
  readonly searched: number;
  /** Number of keys in the ranges, if it is known. */
  readonly total?: number;
  /** Set in the last line. `cut` means that there may be more matches. */
  readonly end?: 'complete' | 'cut';
}

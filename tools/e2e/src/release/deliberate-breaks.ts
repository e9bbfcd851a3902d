interface DeliberateBreak {
  /** The command or example of the last release that fails, as `FILE: line N` or `FILE: example N`. */
  readonly name: string;
  /** Why, in the words of a changelog or a waiting changeset. */
  readonly change: string;
}

export const deliberateBreaks: readonly DeliberateBreak[] = [
  { name: 'packages/ctl/README.md: example 1', change: 'Call `loadTool` without `programWorks`' },
];

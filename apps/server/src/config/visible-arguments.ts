import { withoutSecrets } from './without-secrets.ts';

/** Whether a flag's value must not appear in the log. Flags that we do not have count too. */
export function isSecret(flagName: string): boolean {
  return /password|secret|(cluster|discovery)-token|^discovery(-user)?$/i.test(flagName);
}

/** This process's command line without passwords, for the log and for `/debug`, which anyone may read. */
export function visibleArguments(words: readonly string[] = process.argv): string[] {
  const flagIn = (word = '') => /^--?([^=]+)$/.exec(word)?.[1] ?? '';
  return words.map((word, position) => {
    const [, start = '', name = ''] = /^(--?([^=]+)=)/.exec(word) ?? [];
    if (isSecret(name)) return `${start}…`;
    return isSecret(flagIn(words[position - 1])) ? '…' : withoutSecrets(word);
  });
}

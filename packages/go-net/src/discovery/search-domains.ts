import { hostname } from 'node:os';

/** How the machine completes names, as `/etc/resolv.conf` says. */
export interface SearchDomains {
  readonly domains: readonly string[];
  /** A name with at least so many dots is tried as it is first, and any other name last. */
  readonly dotsMin: number;
}

const none: SearchDomains = { domains: [], dotsMin: 1 };

/** What resolv.conf begins with implicitly: without other search domains, that of the host's own name counts. */
export function ownDomainLine(): string {
  return `domain ${hostname().split('.').slice(1).join('.')}\n`;
}

/** Reads the lines `search` and `domain`, of which the last one counts, and `options ndots:n`. */
export function parseSearchDomains(text: string): SearchDomains {
  let { domains, dotsMin } = none;
  for (const line of text.split('\n')) {
    const [keyword, ...values] = line
      .replace(/[#;].*$/, '')
      .trim()
      .split(/\s+/);
    if (keyword === 'search') domains = values;
    if (keyword === 'domain') domains = values.slice(0, 1);
    const dots =
      keyword === 'options' ? /^ndots:(\d+)$/.exec(values.findLast((value) => /^ndots:/.test(value)) ?? '') : null;
    if (dots !== null) dotsMin = Math.min(Number(dots[1]), 15);
  }
  return { domains: domains.map((domain) => domain.replace(/\.$/, '')).filter((domain) => domain !== ''), dotsMin };
}

/** The names to look up for one that a user gave, in order. A name that ends in a dot is complete. */
export function completeName(name: string, { domains, dotsMin }: SearchDomains): readonly string[] {
  if (name.endsWith('.')) return [name];
  const completed = domains.map((domain) => `${name}.${domain}`);
  return name.split('.').length - 1 >= dotsMin ? [name, ...completed] : [...completed, name];
}

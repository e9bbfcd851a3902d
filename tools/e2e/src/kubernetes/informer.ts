import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';

interface Item {
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly resourceVersion: string };
}

interface List {
  readonly metadata: { readonly resourceVersion: string };
  readonly items: readonly Item[];
}

/** Follows all objects of a kind as Kubernetes' own programs do: lists them once, then applies what a watch reports. */
export class Informer {
  /** The version of each object, by namespace and name. */
  readonly objects = new Map<string, string>();
  /** How often it had to list everything again. */
  lists = 0;
  /** Each time that a list or an event had a lower version than one before it. */
  readonly stepsBack: string[] = [];
  #version = '0';
  readonly #url: string;
  readonly #aborted = new AbortController();

  /** @param path for example `/api/v1/pods` */
  constructor(api: string, path: string) {
    this.#url = `${api}${path}`;
    void this.#follow();
  }

  stop(): void {
    this.#aborted.abort();
  }

  /** Waits until it knows exactly the objects that the API server lists. Throws with the difference after a while. */
  async expectCurrent(withinMs = 60_000): Promise<void> {
    for (const endMs = performance.now() + withinMs; ; await wait(500)) {
      const listed = await this.#list();
      const different = listed.items.filter((item) => this.objects.get(nameOf(item)) !== item.metadata.resourceVersion);
      if (different.length === 0 && listed.items.length === this.objects.size) return;
      if (performance.now() < endMs) continue;
      const names = different.map(nameOf).slice(0, 5).join(', ');
      throw new Error(`${this.#url}: the informer has ${this.objects.size} of ${listed.items.length}; not ${names}`);
    }
  }

  async #follow(): Promise<void> {
    const { signal } = this.#aborted;
    while (!signal.aborted) {
      try {
        const { metadata, items } = await this.#list();
        this.lists++;
        this.objects.clear();
        for (const item of items) this.objects.set(nameOf(item), item.metadata.resourceVersion);
        this.#advance(metadata.resourceVersion);
        await this.#watch();
      } catch {
        await wait(200);
      }
    }
  }

  /** Resumes after an outage, as client-go does. Returns when the API server asks for a new list. */
  async #watch(): Promise<void> {
    const { signal } = this.#aborted;
    for (; !signal.aborted; await wait(200)) {
      try {
        const response = await fetch(`${this.#url}?watch=1&resourceVersion=${this.#version}`, { signal });
        if (response.status === 410) return;
        if (!response.ok || response.body === null) continue;
        for await (const line of createInterface({ input: Readable.fromWeb(response.body) })) {
          const { type, object } = JSON.parse(line) as { readonly type: string; readonly object: Item };
          if (type === 'ERROR') return;
          this.#advance(object.metadata.resourceVersion);
          if (type === 'DELETED') this.objects.delete(nameOf(object));
          else this.objects.set(nameOf(object), this.#version);
        }
      } catch {
        // The API server is away.
      }
    }
  }

  #advance(version: string): void {
    if (Number(version) < Number(this.#version)) this.stepsBack.push(`from ${this.#version} to ${version}`);
    this.#version = version;
  }

  async #list(): Promise<List> {
    const response = await fetch(this.#url, { signal: this.#aborted.signal });
    if (!response.ok) throw new Error(`${this.#url}: ${response.status}`);
    return (await response.json()) as List;
  }
}

function nameOf({ metadata: { namespace = '', name } }: Item): string {
  return `${namespace}/${name}`;
}

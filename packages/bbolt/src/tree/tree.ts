import { DatabaseError } from '../database-error.ts';
import { decodeBucketHeader } from '../format/bucket-header.ts';
import { bucketHeaderBytes } from '../format/layout.ts';
import type { Meta } from '../format/meta.ts';
import { Page } from '../pages/page.ts';
import type { PageSource, Transience } from '../pages/page-cache.ts';
import type { Node } from './node.ts';

/** What all trees of one transaction share. */
export interface TreeContext {
  pages: PageSource;
  readonly pageSize: number;
  /** Cleared when the transaction ends. Nothing may be read after that, because its pages can be reused. */
  isOpen: boolean;
}

/**
 * Deeper than any valid tree with 2^32 pages, so going beyond it means that the file is damaged and contains a cycle.
 */
export const depthMax = 40;

/** Where a tree begins. See the fields of `Tree`. */
export interface TreeRoot {
  readonly rootId: number;
  readonly rootChecksum: number;
  readonly inlineRoot?: Page | undefined;
}

/** The root of the bucket of buckets. */
export function topRoot({ root, rootChecksum }: Meta): TreeRoot {
  return { rootId: root, rootChecksum };
}

/** The root of a bucket, from the value that its parent has for it. */
export function bucketRoot(value: Uint8Array): TreeRoot {
  const header = decodeBucketHeader(value);
  return header.rootId === 0 ? { ...header, inlineRoot: inlinePage(value) } : header;
}

/** The leaf of a small bucket, stored inline after its header. Copied, so that its words are aligned. */
export function inlinePage(value: Uint8Array): Page {
  if (value.length < bucketHeaderBytes * 2) {
    throw new DatabaseError(
      'corrupt',
      `a bucket without a root page has only ${value.length} bytes: the file is damaged`,
    );
  }
  const page = new Page(value.slice(bucketHeaderBytes) as Uint8Array<ArrayBuffer>, 0, 0);
  page.validate(0, 0);
  return page;
}

/** The B+tree of one bucket as of one commit, as pages. */
export class Tree {
  readonly context: TreeContext;
  /** Page of the root; 0 if the root is inline. */
  rootId: number;
  /** Checksum of that page; 0 if there is none. */
  rootChecksum: number;
  /** The root of a small bucket, which is stored inline in its parent. */
  inlineRoot: Page | undefined;
  /** Counts changes, so that cursors notice them. */
  version = 0;

  constructor(context: TreeContext, { rootId, rootChecksum, inlineRoot }: TreeRoot) {
    this.context = context;
    this.rootId = rootId;
    this.rootChecksum = rootChecksum;
    this.inlineRoot = inlineRoot;
  }

  get isWritable(): boolean {
    return false;
  }

  /** Throws DatabaseError `transaction-closed` if the transaction has ended. */
  requireOpen(): void {
    if (!this.context.isOpen) {
      throw new DatabaseError('transaction-closed', 'the transaction has ended: begin a new one');
    }
  }

  rootPage(): Page {
    return this.inlineRoot ?? this.context.pages.page(this.rootId, this.rootChecksum);
  }

  /** The page or node where a descent begins. */
  top(): Page | Node {
    return this.rootPage();
  }

  childOf(parent: Page | Node, index: number, transience: Transience = false): Page | Node {
    return this.pageUnder(parent, index, transience);
  }

  /** The page of the file that an element of a branch refers to. */
  protected pageUnder(parent: Page | Node, index: number, transience: Transience = false): Page {
    return this.context.pages.page(parent.child(index), parent.childChecksum(index), transience);
  }

  /** The value of a key; undefined if there is none or the key is a bucket's name. */
  get(key: Uint8Array, isTransient = false): Uint8Array | undefined {
    this.requireOpen();
    return this.getUnder(this.rootPage(), key, isTransient);
  }

  protected getUnder(from: Page, key: Uint8Array, isTransient: boolean): Uint8Array | undefined {
    let page = from;
    for (let depth = 0; !page.isLeaf; depth++) {
      if (depth > depthMax) {
        throw circle(page.id);
      }
      page = this.pageUnder(page, page.childIndexFor(key), isTransient);
    }
    const index = page.search(key);
    return index >= 0 && !page.isBucket(index) ? page.value(index) : undefined;
  }

  /** The bucket header stored under a name; 'value' if the name is a key with a value. */
  bucketHeader(name: Uint8Array): Uint8Array | 'value' | undefined {
    this.requireOpen();
    let at = this.top();
    for (let depth = 0; !at.isLeaf; depth++) {
      if (depth > depthMax) {
        throw circle(this.rootId);
      }
      at = this.childOf(at, at.childIndexFor(name));
    }
    const index = at.search(name);
    return index < 0 ? undefined : at.isBucket(index) ? at.value(index) : 'value';
  }
}

export function circle(pageId: number): DatabaseError {
  return new DatabaseError('corrupt', `page ${pageId} is damaged: the branch pages around it form a cycle`);
}

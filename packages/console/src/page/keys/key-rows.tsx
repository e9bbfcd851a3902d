import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';

/** Holds rows with keys and folders, with arrow-key navigation. */
export function KeyRows({ children }: { readonly children: ComponentChildren }) {
  const element = useRef<HTMLElement>(null);
  return (
    <nav aria-label="Keys" ref={element} onKeyDown={(event) => moveFocus(element.current, event)}>
      {children}
    </nav>
  );
}

function moveFocus(tree: HTMLElement | null, event: KeyboardEvent): void {
  const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };
  const rows = [...(tree?.querySelectorAll<HTMLElement>('.entry') ?? [])];
  const focused = document.activeElement as HTMLElement;
  const step = steps[event.key];
  if (step !== undefined) {
    rows[rows.indexOf(focused) + step]?.focus();
    event.preventDefault();
  } else if (event.key === 'ArrowRight' && focused.ariaExpanded === 'false') {
    focused.click();
  } else if (event.key === 'ArrowLeft') {
    const folder =
      focused.ariaExpanded === 'true'
        ? focused
        : focused.closest('ul')?.parentElement?.querySelector<HTMLElement>('.entry');
    if (folder === focused) focused.click();
    else folder?.focus();
  }
}

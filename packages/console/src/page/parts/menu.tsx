import { useLayoutEffect, useRef, useState } from 'preact/hooks';

export interface MenuItem {
  readonly label: string;
  readonly isDangerous?: boolean;
  readonly onSelect: () => void;
}

/** A button that opens a list of actions, with the keys of the WAI-ARIA pattern "menu button". */
export function Menu({ label, items }: { readonly label: string; readonly items: readonly MenuItem[] }) {
  /** The item that gets the focus when the menu opens: 0 or -1. Undefined while it is closed. */
  const [opensAt, setOpensAt] = useState<number>();
  const opener = useRef<HTMLButtonElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const entries = () => [...(list.current?.children ?? [])] as HTMLElement[];
  useLayoutEffect(
    () =>
      entries()
        .at(opensAt ?? 0)
        ?.focus(),
    [opensAt],
  );
  if (items.length === 0) return null;

  const close = () => {
    // A dialog returns the focus to where it was when it opened.
    opener.current?.focus();
    setOpensAt(undefined);
  };
  const open = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    setOpensAt(event.key === 'ArrowDown' ? 0 : -1);
  };
  const move = (event: KeyboardEvent) => {
    if (event.key === 'Escape' || event.key === 'Tab') return close();
    const at = entries().indexOf(event.target as HTMLElement);
    const next = { ArrowDown: (at + 1) % items.length, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    entries().at(next)?.focus();
  };
  const leave = ({ relatedTarget }: FocusEvent) => {
    if (!list.current?.contains(relatedTarget as Node | null)) setOpensAt(undefined);
  };
  // Safari gives a clicked button no focus, so the menu would close before the click.
  const keepFocus = (event: MouseEvent) => event.preventDefault();
  const isOpen = opensAt !== undefined;
  return (
    <div class="menu">
      <button
        ref={opener}
        type="button"
        class="quiet"
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => (isOpen ? close() : setOpensAt(0))}
        onMouseDown={keepFocus}
        onKeyDown={open}
      >
        •••
      </button>
      {isOpen && (
        <div ref={list} role="menu" aria-label={label} onKeyDown={move} onFocusOut={leave} onMouseDown={keepFocus}>
          {items.map(({ label, isDangerous, onSelect }) => (
            <button
              key={label}
              type="button"
              role="menuitem"
              tabIndex={-1}
              class={isDangerous ? 'dangerous' : ''}
              onClick={() => {
                close();
                onSelect();
              }}
            >
              {label}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

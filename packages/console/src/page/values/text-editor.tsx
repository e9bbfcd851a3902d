import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { search, searchKeymap } from '@codemirror/search';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

export interface TextEditorProps {
  readonly label: string;
  /** The text at first. After that, the editor has its own. */
  readonly text: string;
  /** Replaces the text whenever this is another object, in a step that can be undone. */
  readonly replacement: { readonly text: string } | undefined;
  readonly onInput: (text: string) => void;
  readonly hasFocus: boolean;
}

/**
 * A text field that stays quick with megabytes, because it only lays out what is visible. It is loaded when the first
 * value is edited.
 */
export function TextEditor({ label, text, replacement, onInput, hasFocus }: TextEditorProps) {
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(undefined);
  const replaced = useRef(replacement);
  const report = useRef(onInput);
  report.current = onInput;
  useEffect(() => {
    // The security policy forbids style elements, which the editor adds to a document but not to a shadow root.
    const root = host.current?.attachShadow({ mode: 'open' });
    if (root === undefined) return;
    const view = new EditorView({
      doc: text,
      parent: root,
      extensions: [
        lineNumbers(),
        highlightSpecialChars(),
        history(),
        search({ top: true }),
        keymap.of([...searchKeymap, ...historyKeymap, ...defaultKeymap]),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': label, autocapitalize: 'none' }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) report.current(state.doc.toString());
        }),
        theme(),
      ],
    });
    editor.current = view;
    if (hasFocus) view.focus();
    return () => view.destroy();
  }, []);
  // A plain effect runs after the next paint, and would overwrite what was typed until then.
  useLayoutEffect(() => {
    const view = editor.current;
    if (view === undefined || replacement === undefined || replacement === replaced.current) return;
    replaced.current = replacement;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: replacement.text } });
  }, [replacement]);
  return <div class="text-editor" ref={host} />;
}

/** The buttons and fields of the search look like those of the page, whose style sheet does not reach them. */
const field = {
  padding: '2px 7px',
  border: '1px solid var(--line-strong)',
  borderRadius: 'var(--radius)',
  background: 'var(--raised)',
  color: 'var(--text)',
  fontSize: 'inherit',
};

function theme() {
  return EditorView.theme(
    {
      '&': { height: '100%', color: 'var(--text)' },
      '&.cm-focused': { outline: 'none' },
      '.cm-scroller': { overflow: 'auto', fontFamily: 'var(--mono)', fontSize: '12.5px', lineHeight: '1.5' },
      '.cm-content': { caretColor: 'var(--text)' },
      '.cm-gutters': { border: '0', background: 'var(--sunken)', color: 'var(--muted)' },
      '.cm-panels': { background: 'var(--sunken)', color: 'var(--text)' },
      '.cm-panels-top': { borderColor: 'var(--line)' },
      '.cm-panel.cm-search': { font: 'inherit' },
      '.cm-button, .cm-textfield': field,
      '.cm-panel.cm-search label': { fontSize: 'inherit' },
      '.cm-panel.cm-search [name=close]': { color: 'inherit', fontSize: '16px' },
    },
    { dark: window.matchMedia('(prefers-color-scheme: dark)').matches },
  );
}

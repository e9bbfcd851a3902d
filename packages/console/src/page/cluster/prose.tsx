import { visibleText } from '../gateway/visible-text.ts';

/** A command in quotes, with the quotes that `shellWord` puts around its words, or a flag. */
const code =
  /("(?:quoratectl|etcdctl) (?:'[^']*'|"(?:['\u2018-\u201b]|\\\\)"|[^"'])+"|(?<![\w-])--[a-z][\w-]*(?:=[\w-]+)?)/;

/** Sentences of the diagnosis, with their flags and commands set as code. They stay text, whatever names they have. */
export function Prose({ children }: { readonly children: string }) {
  const pieces = visibleText(children).split(code);
  return (
    <>
      {pieces.map((piece, at) =>
        at % 2 === 0 ? (
          piece
        ) : (
          <code key={at} class="flag">
            {piece.replace(/^"(.*)"$/s, '$1')}
          </code>
        ),
      )}
    </>
  );
}

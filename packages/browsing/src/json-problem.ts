import { type ParseErrorCode, printParseErrorCode, visit } from 'jsonc-parser';

/**
 * Whether a text starts as JSON objects and arrays do. Templates (`{{`) and sections of INI files (`[name]`) do not.
 */
export function claimsToBeJson(text: string): boolean {
  return /^\s*(\{\s*(["}]|$)|\[\s*([\]{["\d-]|true\b|false\b|null\b|$))/.test(text);
}

const reasons: Readonly<Record<string, string>> = {
  InvalidSymbol: 'this is not a JSON value',
  InvalidNumberFormat: 'this number is not complete',
  PropertyNameExpected: 'a name in double quotes is missing',
  ValueExpected: 'a value is missing',
  ColonExpected: 'a colon is missing',
  CommaExpected: 'a comma is missing',
  CloseBraceExpected: 'a closing brace } is missing',
  CloseBracketExpected: 'a closing bracket ] is missing',
  EndOfFileExpected: 'the JSON has ended before this',
  InvalidCommentToken: 'JSON has no comments',
  UnexpectedEndOfComment: 'JSON has no comments',
  UnexpectedEndOfString: 'the closing quote is missing',
  UnexpectedEndOfNumber: 'this number is not complete',
  InvalidUnicode: 'the escape sequence is not complete',
  InvalidEscapeCharacter: 'there is no such escape sequence',
  InvalidCharacter: 'this character must be escaped',
};

/** An error of the parser in words. */
export function jsonReason(code: ParseErrorCode | undefined): string {
  return (code && reasons[printParseErrorCode(code)]) ?? 'unexpected text';
}

/** Says where a text stops being JSON, and why; `undefined` if it is JSON. Takes milliseconds for a megabyte. */
export function jsonProblem(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return `This is not valid JSON. ${firstProblem(text) ?? (error as Error).message}`;
  }
}

/** Browsers word the errors of their own parser differently, and not all of them name the place. */
function firstProblem(text: string): string | undefined {
  let first: string | undefined;
  try {
    visit(
      text,
      {
        onError: (code, _offset, _length, line, character) => {
          first = `Line ${line + 1}, column ${character + 1}: ${jsonReason(code)}.`;
          throw new Error(first);
        },
      },
      { disallowComments: true },
    );
  } catch {
    // Either the first problem was found, or the text is nested too deeply for the parser.
  }
  return first;
}

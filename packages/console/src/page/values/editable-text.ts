import { claimsToBeJson, jsonProblem } from '@quorate/browsing';
import { type Bytes, fromHex, textOf, toHex, utf8 } from '../gateway/bytes.ts';
import { indentJson } from './describe-value.ts';
import { editableObject } from './kubernetes.ts';

/** The ways to write a value as text, each with what the editor calls it. A value opens in the first that fits. */
export const formLabels = {
  kubernetes: 'Kubernetes object, as YAML',
  json: 'JSON, stored without spaces',
  text: 'Text',
  crlf: 'Text, stored with Windows line endings',
  hex: 'Bytes, in hexadecimal',
} as const;

export type FormName = keyof typeof formLabels;

/** A value as text that can be changed and stored again. */
export interface EditableText {
  readonly form: FormName;
  readonly text: string;
  /** Returns the bytes to store. Throws an `Error` that says what is wrong with the text, and where. */
  readonly encode: (text: string) => Bytes;
  /** What is probably a mistake in a text that can be stored all the same; `undefined` if it looks right. */
  readonly warning?: (text: string) => string | undefined;
}

type Editable = Omit<EditableText, 'form'>;

/** Each yields nothing for a value that it would not store as the same bytes. */
const forms: Readonly<Record<FormName, (value: Bytes) => Editable | undefined | Promise<Editable | undefined>>> = {
  kubernetes: editableObject,
  json: compactJson,
  text: plainText,
  crlf: windowsText,
  hex: hexadecimal,
};

/**
 * Turns a value into text for the editor. `encode` returns the same bytes for the same text, whatever the form. A form
 * that needs a large table loads it here. Rejects with an `Error` if the value cannot be edited, or not in that form.
 */
export async function editableText(value: Bytes, wanted?: FormName): Promise<EditableText> {
  for (const form of wanted === undefined ? (Object.keys(forms) as FormName[]) : [wanted]) {
    const editable = await forms[form](value);
    if (editable !== undefined) return { form, ...editable };
  }
  throw new Error(`This value cannot be edited as “${formLabels[wanted ?? 'hex']}”.`);
}

/** JSON without spaces is edited in lines, and stored without spaces again. */
function compactJson(value: Bytes): Editable | undefined {
  const stored = textOf(value);
  const text = stored !== undefined && withoutSpaces(stored) === stored ? indentJson(stored) : undefined;
  return text === undefined || text === stored
    ? undefined
    : {
        text,
        encode: (changed) => utf8(jsonProblem(changed) === undefined ? withoutSpaces(changed) : changed),
        warning: jsonProblem,
      };
}

/** Removes the spaces between the tokens of a JSON text. */
function withoutSpaces(text: string): string {
  return text.replace(/("(?:[^"\\]|\\.)*")|\s+/g, '$1');
}

function plainText(value: Bytes): Editable | undefined {
  const text = textOf(value);
  // Text fields in browsers convert all line endings to a line feed.
  if (text === undefined || /[\0\r]/.test(text)) return undefined;
  const wasJson = claimsToBeJson(text) && jsonProblem(text) === undefined;
  return {
    text,
    encode: utf8,
    warning: (changed) => (wasJson || claimsToBeJson(changed) ? jsonProblem(changed) : undefined),
  };
}

function windowsText(value: Bytes): Editable | undefined {
  const text = textOf(value);
  if (text === undefined || /(?<!\r)\n/.test(text)) return undefined;
  const plain = plainText(utf8(text.replaceAll('\r\n', '\n')));
  return plain && { ...plain, encode: (changed) => utf8(changed.replaceAll('\n', '\r\n')) };
}

function hexadecimal(value: Bytes): Editable {
  return {
    text: toHex(value).replace(/..(?=.)/g, (pair, at) => pair + (at % 32 === 30 ? '\n' : ' ')),
    encode: (text) => {
      // Without the spaces, a number such as 9090 would pass for two bytes.
      const bytes = /\S{3}|(?<!\S)\S(?!\S)/.test(text) ? undefined : fromHex(text);
      if (bytes !== undefined) return bytes;
      throw new Error('Enter pairs of hexadecimal digits, with spaces between them. For text, edit the value as text.');
    },
  };
}

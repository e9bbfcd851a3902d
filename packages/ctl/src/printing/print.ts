import { visibleText } from '@quorate/go-text';
import type { CommandContext } from '../command-spec.ts';
import { CtlError, exitCode } from '../ctl-error.ts';
import { type GoJson, goJsonParts, readable } from '../format/go-json.ts';
import { drawTable, type Table } from '../format/table.ts';
import { TextWriter } from './text-writer.ts';

/** The formats of `--write-out`. */
export const outputFormats = ['csv', 'fields', 'json', 'jsonl', 'protobuf', 'raw', 'simple', 'table', 'yaml'] as const;
export type OutputFormat = (typeof outputFormats)[number];

/**
 * The output format that was requested.
 *
 * @throws {CtlError} if the format is unknown
 */
export function outputFormat({ flags }: CommandContext): OutputFormat {
  const name = flags.string('write-out');
  const format = outputFormats.find((candidate) => candidate === name);
  if (format === undefined) {
    throw new CtlError(exitCode.badFeature, 'unsupported output format', `Formats: ${outputFormats.join(', ')}.`);
  }
  return format;
}

/** The result of a command, in each format that it supports. */
export interface Printout {
  /** The format for people. */
  readonly simple: (out: TextWriter) => void;
  /** One `"Name" : value` per line. */
  readonly fields?: ((out: TextWriter) => void) | undefined;
  readonly json?: (() => GoJson) | undefined;
  /** What is printed instead of `json` where keys and values are text. */
  readonly decoded?: (() => GoJson) | undefined;
  /** The encoded bytes of the server's response. */
  readonly protobuf?: (() => Uint8Array) | undefined;
  /** Stored bytes and nothing else, not even a line break. */
  readonly raw?: (() => readonly Uint8Array[]) | undefined;
  readonly table?: (() => Table) | undefined;
}

/**
 * Prints a result in the requested format.
 *
 * @throws {CtlError} if the result does not support it
 */
export async function print(context: CommandContext, printout: Printout): Promise<void> {
  const { flags, io } = context;
  const format = outputFormat(context);
  const out = new TextWriter(flags.has('hex') && flags.bool('hex'));
  const decode = flags.has('decode') && flags.bool('decode');
  if (format === 'simple') {
    printout.simple(out);
  } else if (format === 'fields' && printout.fields) {
    printout.fields(out);
  } else if (format === 'json' && printout.json) {
    const value = (decode && printout.decoded?.()) || printout.json();
    out.line(() => goJsonParts(value, decode ? readable : undefined));
  } else if (format === 'yaml' && printout.json) {
    const { yamlText } = await import('../format/yaml-text.ts');
    out.put(yamlText(readable(printout.decoded?.() ?? printout.json())));
  } else if (format === 'protobuf' && printout.protobuf) {
    out.put(printout.protobuf());
  } else if (format === 'raw' && printout.raw) {
    out.put(...printout.raw());
  } else if (format === 'table' && printout.table) {
    const { headings, rows } = printout.table();
    const { isTerminal, columns } = io.stdout;
    // Escaping makes cells wider, so it comes first.
    const shown = isTerminal ? rows.map((row) => row.map(visibleText)) : rows;
    for (const line of drawTable({ headings, rows: shown }, isTerminal ? columns : undefined)) out.line(line);
  } else {
    throw new CtlError(exitCode.badFeature, `${format} not supported as output format`);
  }
  await out.printTo(io.stdout);
}

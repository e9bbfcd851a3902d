import { explainGoDuration, formatGoDuration, parseBoolean, parseGoDuration } from '@quorate/go-text';
import { parseInteger } from '../text/parse-integer.ts';
import type { FlagKind, FlagValue } from './flag-spec.ts';

/** Parses the value of a flag. Throws an `Error` with Go's message if it is invalid. */
export function parseFlagValue(kind: FlagKind, text: string): FlagValue {
  switch (kind) {
    case 'string':
      return text;
    case 'bool': {
      const value = parseBoolean(text);
      if (value === undefined) throw new Error(`strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`);
      return value;
    }
    case 'int':
      return parseInteger(text, 0, 'int64');
    case 'uint':
      return parseInteger(text, 0, 'uint64');
    case 'duration': {
      const milliseconds = parseGoDuration(text);
      if (milliseconds === undefined) throw new Error(explainGoDuration(text));
      return milliseconds;
    }
    case 'strings':
      return text === '' ? [] : text.split(',');
  }
}

/** Formats a value as Go prints it, without quotes. */
export function formatFlagValue(kind: FlagKind, value: FlagValue): string {
  if (kind === 'duration' && typeof value === 'number') return formatGoDuration(value);
  if (Array.isArray(value)) return `[${value.join(',')}]`;
  return String(value);
}

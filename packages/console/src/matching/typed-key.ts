const encoder = new TextEncoder();

/** Parses a key as typed by the user, with the escapes that the page shows. */
export function parseKeyText(text: string): Uint8Array<ArrayBuffer> {
  const parts = text.split(/(\\x[0-9a-f]{2}|\\u\{[0-9a-f]{1,6}\}|\\\\)/i).flatMap((part) => {
    if (/^\\x[0-9a-f]{2}$/i.test(part)) return [Number.parseInt(part.slice(2), 16)];
    const code = Number.parseInt(/^\\u\{([0-9a-f]+)\}$/i.exec(part)?.[1] ?? '', 16);
    return [...encoder.encode(code <= 0x10ffff ? String.fromCodePoint(code) : part === '\\\\' ? '\\' : part)];
  });
  return Uint8Array.from(parts);
}

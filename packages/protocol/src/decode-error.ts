/**
 * What was wrong with the bytes:
 * - `TRUNCATED`: a field extends beyond the end of the message.
 * - `VARINT_TOO_LONG`: a varint does not fit into 64 bits.
 * - `INVALID_TAG`: field number zero or beyond 2^29 - 1, an unknown wire type, or an end of a group that was never
 *   started.
 * - `WRONG_WIRE_TYPE`: a known field has the wrong encoding for its type.
 * - `OUT_OF_RANGE`: a counter is not a safe integer.
 * - `INVALID_UTF8`: a string is not valid UTF-8.
 * - `TOO_DEEP`: messages or groups are nested deeper than `recursionLimit`.
 */
export type DecodeErrorCode =
  'TRUNCATED' | 'VARINT_TOO_LONG' | 'INVALID_TAG' | 'WRONG_WIRE_TYPE' | 'OUT_OF_RANGE' | 'INVALID_UTF8' | 'TOO_DEEP';

/** The bytes are not a valid message of the expected type. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
  /** Stable; see {@link DecodeErrorCode}. */
  readonly code: DecodeErrorCode;
  /** Index in the decoded array where reading failed. */
  readonly offset: number;
  readonly reason: string;
  /** Full protobuf name of the innermost message being read; empty if unknown. */
  readonly typeName: string;
  /** The field being read: its protobuf name, or its number in decimal if the message has no such field. */
  readonly field: string;

  constructor(code: DecodeErrorCode, offset: number, reason: string, typeName = '', field = '') {
    const where = typeName === '' ? '' : ` in ${typeName}${field === '' ? '' : `.${field}`}`;
    super(`cannot decode: ${reason}${where} at offset ${offset}`);
    this.code = code;
    this.offset = offset;
    this.reason = reason;
    this.typeName = typeName;
    this.field = field;
  }
}

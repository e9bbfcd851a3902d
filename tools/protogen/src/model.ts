/** The scalar types in etcd's messages, and references to enums and messages. */
export type FieldKind = 'bool' | 'bytes' | 'string' | 'int32' | 'uint32' | 'int64' | 'uint64' | 'enum' | 'message';

/** The `quorate.integer` option, in lower case. */
export type IntegerKind = 'counter' | 'identifier' | 'saturating';

/**
 * When a singular field is written:
 * - `implicit`: if it is not zero (proto3 scalars);
 * - `always`: always (proto2 scalars; bytes unless nil; sub-messages with `quorate.always`);
 * - `explicit`: if it is not `undefined` (sub-messages, proto2 scalars with `quorate.nullable`).
 */
export type Presence = 'implicit' | 'always' | 'explicit';

/** A message's field, with everything the emitters need. */
export interface Field {
  readonly number: number;
  readonly protoName: string;
  readonly jsonName: string;
  readonly property: string;
  readonly kind: FieldKind;
  /** Only for int64 and uint64. */
  readonly integer: IntegerKind | undefined;
  readonly repeated: boolean;
  /** Whether repeated scalars share one length-delimited field, as in proto3. */
  readonly packed: boolean;
  readonly presence: Presence;
  /** The `quorate.added` option. */
  readonly isAdded: boolean;
  /** The full protobuf name of the enum or message. */
  readonly reference: string | undefined;
  /** The protobuf name of the oneof. */
  readonly oneof: string | undefined;
  readonly comment: string | undefined;
}

/** A message type. */
export interface Message {
  readonly typeName: string;
  /** The TypeScript name. */
  readonly name: string;
  /** The `.proto` file, relative to the root folder. */
  readonly file: string;
  readonly comment: string | undefined;
  /** Sorted by field number. */
  readonly fields: readonly Field[];
}

/** An enum type. */
export interface Enum {
  readonly typeName: string;
  /** The TypeScript name. */
  readonly name: string;
  readonly file: string;
  readonly comment: string | undefined;
  readonly values: readonly { readonly protoName: string; readonly key: string; readonly number: number }[];
}

/** One rpc. */
export interface Method {
  readonly name: string;
  readonly request: string;
  readonly response: string;
  readonly clientStreaming: boolean;
  readonly serverStreaming: boolean;
}

/** A service. */
export interface Service {
  readonly typeName: string;
  readonly name: string;
  readonly methods: readonly Method[];
}

/** The contents of all `.proto` files. */
export interface Schema {
  /** Sorted by path. */
  readonly files: readonly string[];
  readonly messages: readonly Message[];
  readonly enums: readonly Enum[];
  readonly services: readonly Service[];
}

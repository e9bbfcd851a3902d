/** A gRPC status other than OK. */
export interface GrpcError {
  readonly kind: 'error';
  readonly code: number;
  readonly text: string;
}

/** A server's response to a request: a message or a gRPC error. */
export type Answer = { readonly kind: 'message'; readonly message: object } | GrpcError;

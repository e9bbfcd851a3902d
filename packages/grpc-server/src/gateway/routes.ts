import { type MethodDescriptor, methods } from '@quorate/protocol';
import { rowOf } from '@quorate/protocol/conventions';

/** The methods of the JSON gateway by their paths below `/v3/`. */
const byPath = new Map([...methods.values()].flatMap((method) => rowOf(method).gateway.map((path) => [path, method])));

/** The method for a gateway path, with the current prefix or that of etcd 3.3. */
export function gatewayMethod(path: string): MethodDescriptor | undefined {
  const match = /^\/v3(?:beta)?\/(.+)$/.exec(path);
  return match === null ? undefined : byPath.get(match[1] as string);
}

/** All gateway paths, for tests and for listing what is served. */
export const gatewayPaths: readonly string[] = [...byPath.keys()].map((path) => `/v3/${path}`);

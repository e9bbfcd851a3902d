import type { AnyMessageCodec } from '../codec.ts';
import * as activity from '../gen/activity.ts';
import * as build from '../gen/build.ts';
import * as members from '../gen/members.ts';
import * as support from '../gen/support.ts';
import * as usage from '../gen/usage.ts';
import * as protocol from '../index.ts';

function isCodec(value: unknown): value is AnyMessageCodec {
  return typeof value === 'object' && value !== null && 'decode' in value && 'typeName' in value;
}

/** All codecs in this package, by their protobuf names. */
export const everyCodec: ReadonlyMap<string, AnyMessageCodec> = new Map(
  Object.values({ ...protocol, ...activity, ...build, ...members, ...support, ...usage })
    .filter(isCodec)
    .map((codec) => [codec.typeName, codec]),
);

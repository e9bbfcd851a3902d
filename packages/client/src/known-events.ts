import { EventEmitter } from 'node:events';
import { invalidArgument } from './errors/local-errors.ts';

/** Node's own functions, such as `events.once`, listen for these on any emitter. */
const ofNode = new Set(['error', 'newListener', 'removeListener']);

/**
 * Returns a base class that throws `invalid-argument` at a listener for an event that it never emits. Node's types
 * accept any name, so the compiler does not find that mistake.
 *
 * @param what the object, for the message
 */
export function emitterOf<Events extends Record<keyof Events, unknown[]>>(
  what: string,
  names: Record<keyof Events, true>,
): new () => EventEmitter<Events> {
  class KnownEvents extends EventEmitter {}
  // `once` and `prependOnceListener` call these.
  for (const method of ['on', 'addListener', 'prependListener'] as const) {
    KnownEvents.prototype[method] = function (this: KnownEvents, name: string | symbol, listener: () => void) {
      if (typeof name === 'string' && !Object.hasOwn(names, name) && !ofNode.has(name))
        throw invalidArgument(`${what} has no event "${name}"; it emits ${Object.keys(names).join(', ')}`);
      return EventEmitter.prototype[method].call(this, name, listener);
    };
  }
  return KnownEvents as new () => EventEmitter<Events>;
}

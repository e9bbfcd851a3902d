import { expect, it } from 'vitest';
import { KeyValue } from '../index.ts';
import { fieldTag } from './wire-type.ts';

it('a message rejects names of fields that it does not have', () => {
  expect(() => fieldTag<object>(KeyValue, 'colour' as never)).toThrow('mvccpb.KeyValue has no field colour');
});

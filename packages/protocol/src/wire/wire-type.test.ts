import { expect, it } from 'vitest';
import { fieldTag, KeyValue } from '../index.ts';

it('a message rejects names of fields that it does not have', () => {
  expect(() => fieldTag<object>(KeyValue, 'colour' as never)).toThrow('mvccpb.KeyValue has no field colour');
});

import { conditions } from '@quorate/diagnosis';
import { expect, it } from 'vitest';
import { faults } from './faults.ts';

it.each(Object.entries(conditions))(
  'the condition %s has a fault, and so has each of its alerts',
  (name, { alerts }) => {
    const own = faults.filter(({ condition }) => condition === name);
    expect(own).not.toEqual([]);
    expect(own.filter((fault) => fault.alerts.length === 0)).toEqual([]);
    const names = typeof alerts === 'string' ? [] : alerts.map((alert) => alert.name);
    expect(own.flatMap((fault) => fault.alerts)).toEqual(expect.arrayContaining(names));
  },
);

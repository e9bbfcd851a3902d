import { expect, it } from 'vitest';
import { remoteFirst } from './remote-first.ts';

it.each(['http://127.0.0.1:2379', 'https://localhost:2379', 'http://[::1]:2379', 'unix://etcd:0'])(
  '%s comes last',
  (url) => {
    const others = ['http://localhost.example:2379', 'http://192.168.0.1:2379'];
    expect(remoteFirst([url, ...others])).toEqual([...others, url]);
  },
);

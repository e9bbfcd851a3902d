import { describe, expect, it } from 'vitest';
import { fileStart, linesOf } from './export-lines.ts';
import { readEntries } from './read-entries.ts';

/** The entries as `key=value`, with a character for each byte. */
function read(file: string | Uint8Array): string[] {
  const shown = (bytes: Uint8Array) => Buffer.from(bytes).toString('latin1');
  return readEntries(Buffer.from(file)).map(({ key, value }) => `${shown(key)}=${shown(value)}`);
}

const yaml = (...lines: readonly string[]) =>
  `---\nheader:\n  revision: 7\nkvs:\n  - key: /a\n    ${lines.join('\n    ')}\n`;
const json = (...kvs: readonly object[]) => JSON.stringify({ header: {}, kvs, count: kvs.length }, null, 1);

describe('what get prints', () => {
  it.each([
    ['value: 8081', '8081'],
    ['value: 0400', '0400'],
    ['value: 1.10', '1.10'],
    ['value: true', 'true'],
    ['value: null', 'null'],
    ['value:', ''],
    ['value: # none yet', ''],
    ['value: |\n      key,value\n      x: 1', 'key,value\nx: 1\n'],
    ['value: { base64: /w== }', '\xff'],
  ])('`%s` is read as it was typed', (line, value) => {
    expect(read(yaml(line))).toEqual([`/a=${value}`]);
  });

  it('has the encoding that it names, whatever the content looks like', () => {
    const kvs = '"kvs":[{"key":"/app/env","value":"prod"}]';
    expect(read(`{"header":{},"encoding":"text",${kvs}}`)).toEqual(['/app/env=prod']);
    expect(read(`{"header":{},"encoding":"base64",${kvs}}`)).toEqual(['\xfd\xaa\x69\xfd\xe9\xef=\xa6\xba\x1d']);
    expect(read('# a comment\n{"kvs":[{"key":"YQ==","value":"Yg=="}]}')).toEqual(['a=b']);
    expect(read(json({ key: 'abcd', value: { base64: '/w==' } }))).toEqual(['abcd=\xff']);
    expect(read('{"encoding":"text","kvs":[{"key":"a","value":1.10}]}')).toEqual(['a=1.10']);
  });

  it.each(['/app/env', '/App/Env', 'name', 'app/mode'])(
    'is refused if %s may be text from an earlier --decode',
    (key) => {
      expect(() => read(json({ key, value: 'prod' }))).toThrow(/^line 5: .* may be text or base64: add "encoding"/);
    },
  );

  it('is refused if only its keys were decoded, as with `.key |= @base64d`', () => {
    expect(() => read(json({ key: '/num', value: 'NDI=' }))).toThrow('"/num" may be text or base64');
  });

  it.each([
    [[{ key: '//79', value: 'prod' }], ['\xff\xfe\xfd=\xa6\xba\x1d']],
    [[{ key: 'enp6', value: 'enp6' }], ['zzz=zzz']],
    [[{ key: 'name', value: 'YQ==' }], ['\x9d\xa9\x9e=a']],
    [
      [
        { key: 'name', value: '' },
        { key: 'L2Fi', value: '' },
      ],
      ['\x9d\xa9\x9e=', '/ab='],
    ],
  ])('%j is base64, as etcdctl prints it', (kvs, entries) => {
    expect(read(json(...kvs))).toEqual(entries);
  });

  it('may leave out an empty value beside others', () => {
    expect(read(json({ key: 'YQ==', version: 1 }, { key: 'Yg==', version: 1, value: 'Yw==' }))).toEqual(['a=', 'b=c']);
  });

  it('may have null for that value, as jq writes it, but not for all', () => {
    const empty = { key: 'YQ==', value: null };
    expect(read(JSON.stringify({ kvs: [empty, { key: 'Yg==', value: 'Yw==' }] }))).toEqual(['a=', 'b=c']);
    expect(() => read(json(empty, { key: 'Yg==', value: null }))).toThrow('--keys-only');
    expect(() => read(json({ key: 'Yg==', version: 1 }, empty))).toThrow('--keys-only');
  });

  it('may be several responses, or one without keys', () => {
    expect(read(`${yaml('value: 1')}---\nheader: {}\n---\nkvs: [{ key: /b, value: 2 }]\n---\n`)).toEqual([
      '/a=1',
      '/b=2',
    ]);
    expect(read(`${json({ key: 'YQ==', value: '' })}\n{"header":{}}${json({ key: 'Yg==', value: '' })}`)).toEqual([
      'a=',
      'b=',
    ]);
  });
});

it.each([
  'value;key\n1;/a\n',
  'Key, Value\n/a, 1',
  '"note", "key", "value"\n"x,\n y", "/a","1"',
  'sep=;\r\nSettings;;\r\n\r\n"key";"value";note\r\n;;\r\n/a;1;"5"" disk"\n',
  'key\tvalue\r/a\t1\r',
  'key,value,encoding\r\n/a,1\n',
  '[{"key":"/a","value":"1"}]',
  'kvs:\r- key: /a\r  value: 1\r',
  '{"/a":"1"}',
  '/a: 1',
  '[{"key":"L2E=","create_revision":2,"mod_revision":2,"version":1,"value":"MQ=="}]',
  '{"key":"L2E=","version":1,"value":"MQ=="}',
])('%j is read', (file) => {
  expect(read(file)).toEqual(['/a=1']);
});

it.each([yaml('value: é'), '{"key":"/a","value":"é"}\n', 'key,value\n/a,é\n'])(
  '%j is read as Windows saves it',
  (text) => {
    const marked = `\ufeff${text.replaceAll('\n', '\r\n')}`;
    for (const file of [marked, Buffer.from(marked, 'utf16le'), Buffer.from(marked, 'utf16le').swap16()]) {
      expect(read(file)).toEqual(['/a=\xc3\xa9']);
    }
    expect(() => read(Buffer.from(text, 'latin1'))).toThrow(/^this is not valid UTF-8/);
    expect(() => read(Buffer.from(text.replace('é', 'e'), 'utf16le'))).toThrow('line 1: this is not UTF-8');
  },
);

it.each([
  [json({ key: 'YQ==', version: 1 }), 'line 4: the value is missing, as in the output of get --keys-only'],
  [yaml('version: 1'), 'line 5: the value is missing'],
  ['encoding: text\nkvs:\n- { key: a, value: b }\n- { key: c, version: 1 }', 'line 4: the value is missing'],
  [json({ key: 'L2FwcC9lbnY=', value: 'new text' }), 'line 6: "new text" is not base64'],
  [json({ key: 'YQ==', value: 'hello' }), 'line 6: "hello" is not base64'],
  [json({ key: 'YQ==', value: 8081 }), 'line 6: 8081 is not base64'],
  [yaml('value: { base64: no way }'), 'line 6: "no way" is not base64'],
  [yaml('Value: x'), 'line 6: "Value" is an unknown field'],
  [yaml('value: x', 'value: y'), 'line 7: the field value is there twice'],
  [`${yaml('value: x')}value: y`, 'line 7: "value" is an unknown field'],
  [yaml('value: { a: 1 }'), 'line 6: the value must be text'],
  [yaml('value: [1, 2]'), 'line 6: the value must be text, not a list'],
  [yaml('value: #fff'), 'line 6: text that begins with #, & or * needs quotes'],
  [yaml('value: *.example'), 'line 6: text that begins with #, & or * needs quotes'],
  [yaml('value: &x [*x]'), 'line 6: this is nested too deeply'],
  [yaml('value: !important'), 'line 6: this is not valid YAML: Unresolved tag'],
  [yaml('value: a: b'), 'line 6: this is not valid YAML'],
  [`${yaml('value: 1')}  - key: /a\n    value: 2`, 'line 7: the key "/a" is in line 5 too'],
  ['kvs:\n- value: 1', 'line 2: the key is missing'],
  ['kvs: 1', 'line 1: kvs must be a list'],
  ['apiVersion: v1\nkind: Pod', 'line 1: "apiVersion" is an unknown field'],
  ['{"header":{},"deleted":1,"prev_kvs":[]}', 'line 1: "deleted" is an unknown field'],
  ['{"header":{},\n"kvs":[{"key":"YQ==" "value":""}]}', 'line 2: this is not valid JSON: a comma is missing'],
  ['{"header":{},\n"kvs":[{"key":"YQ==","value":""}\n', 'line 2: this is not valid JSON: a closing bracket'],
  ['{"key":"/a","value":"1"}\n{"key":"/b"}', 'line 2: the value is missing'],
  ['{"key":"/a","value":null}', 'line 1: the value must be text, not null. If it is empty, write ""'],
  ['{"key":"","value":""}', 'line 1: the key is empty'],
  ['{"key":"/a","value":"\\ud800"}', 'line 1: the text has half of a surrogate pair'],
  ['{"key":"YQ==","ttl":1,"value":"Yg=="}', 'line 1: "ttl" is an unknown field'],
  ['{"Key":"/a","Value":"1"}', 'line 1: "Key" is an unknown field'],
  ['[{"name":"/a","text":"1"}]', 'line 1: "name" is an unknown field'],
  ['{"/a":{"b":"1"}}', 'line 1: the value must be text, not a map. Write nested keys in full'],
  ['{"key":"/a","value":"61","encoding":"hex"}', 'line 1: the encoding must be text or base64, not "hex"'],
  ['["/a"]', 'line 1: this has no fields'],
  ['// keys\n{}', 'line 1: this is not valid JSON: JSON has no comments'],
  ['['.repeat(100_000), 'line 1: this is nested too deeply'],
  ['key,value\n/a,"1\n2"\n/b', 'line 4: the value is missing'],
  ['key,value\n/a,1,2', 'line 2: there are more cells than columns'],
  ['key,value\n/a,"1\n/b,2', 'line 2: a cell that begins with a quote must end with one'],
  ['key,value,value\n/a,1,2', 'line 1: the column value is there twice'],
  ['/a,1\nkey,value\n/b,2', 'line 1: the file has no keys'],
  ['hello', 'line 1: the file has no keys'],
  ['', 'line 1: the file has no keys'],
])('mistake %# is refused with its line and cause', (file, message) => {
  expect(() => read(file)).toThrow(message);
});

describe('JSON from etcdctl that was cut down or converted', () => {
  it.each([
    '[{"key":"L251bQ==","value":"MQ=="}]',
    '{"key":"L251bQ==","value":"MQ=="}',
    '{"L251bQ==":"MQ=="}',
    'header: {}\nkvs:\n- key: L251bQ==\n  version: 1\n  value: MQ==',
    '- key: L251bQ==\n  version: 1\n  value: MQ==',
    'key,version,value\nL251bQ==,1,MQ==',
  ])('%j needs its encoding named', (text) => {
    const file = Buffer.from(text);
    expect(() => readEntries(file, { encodingAdvice: 'Choose' })).toThrow('"L251bQ==" would be "/num". Choose');
    const first = (encoding: 'text' | 'base64') =>
      Object.values(readEntries(file, { encoding })[0] ?? {}).map((bytes) => Buffer.from(bytes).toString());
    expect(first('base64')).toEqual(['/num', '1']);
    expect(first('text')).toEqual(['L251bQ==', 'MQ==']);
  });

  it('is told from words, also if a key is binary or none is padded', () => {
    expect(read('user: name\nhost: /app/env')).toEqual(['user=name', 'host=/app/env']);
    expect(() => read('key,value\n//79,\nL2Fi,')).toThrow('line 3: the keys look like base64');
  });

  it.each(['json', 'csv'] as const)('is not mistaken for our own %s', (format) => {
    const pairs = [{ key: Buffer.from('L2Fi'), value: Buffer.from('') }];
    expect(read(fileStart(format) + linesOf(pairs, format))).toEqual(['L2Fi=']);
  });
});

it.each([
  ['{"kvs":[{"key":"YQ==","value":""}],"more":true}', ['only the first keys']],
  ['{"kvs":[{"key":"YQ==","value":""}],"more":false}', []],
  ['[{"key":"/app/db","value":"aG9zdD0x"}]', ['All values look like base64']],
  ['key,value\n/lines,YQpiCg==\n/empty,\n/binary,/w==', ['leave the keys in base64 too']],
  ['{"/secret":"aG9zdD0x","/plain":"host=1"}', []],
  ['{"/a":"true","/b":"8080","/c":"prod","/d":""}', []],
  ['{"key":"/app/db","value":"aG9zdD0x","encoding":"text"}', []],
])('%j is read with the warnings %j', (text, expected) => {
  const warnings: string[] = [];
  readEntries(Buffer.from(text), { warn: (warning) => warnings.push(warning) });
  expect(warnings).toEqual(expected.map((part) => expect.stringContaining(part)));
});

describe('an export that failed', () => {
  const warning = '{"level":"warn","ts":"2026-01-01T00:00:00Z","logger":"etcd-client","msg":"retrying"}';

  it.each([
    'Error: context deadline exceeded\n',
    '{"error":"etcdserver: user name is empty","code":3,"message":"etcdserver: user name is empty"}',
    '{"code":3,"message":"etcdserver: user name is empty","details":[]}',
    `${warning}\n${json({ key: 'YQ==', value: 'MQ==' })}`,
  ])('%j is no map of keys', (text) => {
    expect(() => read(text)).toThrow('line 1: this is an error or a line of a log');
  });

  it('is told from keys with such names', () => {
    expect(read('message: hello\nlevel: info\nerror: none')).toEqual(['message=hello', 'level=info', 'error=none']);
  });
});

it('no exported cell is a formula', () => {
  const pairs = ['=SUM(A1)', '+1', '-x', '@import', '\t=1'].map((text) => ({
    key: Buffer.from(text),
    value: Buffer.from(text),
  }));
  const cells = (fileStart('csv') + linesOf(pairs, 'csv')).split(/\r\n|,/);
  expect(cells.filter((cell) => /^"?[=+\-@\t]/.test(cell))).toEqual([]);
});

describe('an export that is cut off gives no wrong value', () => {
  const pairs = [
    { key: Buffer.from('/a'), value: Buffer.from('first'), lease: 0x694dn },
    { key: Buffer.from('/b'), value: Buffer.from('two\nlines') },
    { key: Buffer.from('/c'), value: Buffer.from([255, 254, 253, 252]) },
  ];
  const kvs = ['/a\n    value: first', '/b\n    value: |-\n      two\n      lines'].map((pair) => `  - key: ${pair}\n`);
  it.each([
    ['csv', fileStart('csv') + linesOf(pairs, 'csv')],
    ['csv of 0.4.0', '\ufeffkey,value,encoding\r\n/a,first,\r\n/b,"two\nlines",\r\nL2M=,//79/A==,base64\r\n'],
    ['json', linesOf(pairs, 'json')],
    ['yaml', `---\nheader:\n  revision: 7\nencoding: text\nkvs:\n${kvs.join('')}count: 2\n`],
  ])('in %s', (_, whole) => {
    const read = (text: string) =>
      readEntries(Buffer.from(text)).map(
        ({ key, value, lease }) => `${Buffer.from(key)}=${Buffer.from(value)} ${lease}`,
      );
    const expected = read(whole);
    const wrong = Array.from({ length: whole.length }, (_, length) => {
      try {
        return read(whole.slice(0, length));
      } catch {
        return [];
      }
    }).flatMap((entries) => entries.filter((entry) => !expected.includes(entry)));
    expect(expected[1]).toContain('/b=two\nlines');
    expect(wrong).toEqual([]);
  });

  it.each([
    ['has lost its mark', 'key,value,encoding,lease\r\n/a,hel'],
    ['has gained a line break', '\ufeffkey,value,encoding,lease\r\n/a,hel\n'],
  ])('in csv that %s', (_, text) => {
    expect(() => read(text)).toThrow('line 2: the file is cut off');
  });

  it('but a file that was written by hand may have short rows', () => {
    expect(read('key,value,encoding\n/a,1\n')).toEqual(['/a=1']);
    expect(read('key,value,comment\n/a,1')).toEqual(['/a=1']);
  });

  it('but other files need no line break at their end', () => {
    expect(read('key,value,encoding,lease\r\n/a,1,,')).toEqual(['/a=1']);
    expect(read('\ufeffkey,value\r\n/a,1')).toEqual(['/a=1']);
  });
});

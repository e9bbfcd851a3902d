import { parseAst } from 'rolldown/parseAst';

/** One small change to a source file. */
export interface Mutation {
  /** `FILE:LINE:COLUMN:KIND` */
  readonly id: string;
  readonly file: string;
  /** The characters that are replaced. */
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

/** The parts of an ESTree node that are used here. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly operator?: string;
  readonly value?: unknown;
  readonly left?: Node;
  readonly right?: Node;
  readonly test?: Node | null;
  readonly expression?: Node;
  readonly argument?: Node;
}

type Change = readonly [kind: string, start: number, end: number, replacement: string];

const swapped: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '&&': '||',
  '||': '&&',
};

/** Statements that only observe. Correct code never notices that an assertion is missing. */
const observing = /^(assert|mark|([\w#.]+\.)?logger\.\w+)\(/;

/** All mutations of a TypeScript source: of operators, conditions, statements, awaits and small numbers. */
export function mutationsOf(file: string, source: string): Mutation[] {
  const mutations: Mutation[] = [];
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if ('type' in value) {
      const node = value as Node;
      if (/^TS(Type|Interface|Literal)/.test(node.type) || observing.test(source.slice(node.start, node.end))) return;
      for (const [kind, start, end, replacement] of changesOf(node, source)) {
        const lines = source.slice(0, start).split('\n');
        const id = `${file}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}:${kind}`;
        mutations.push({ id, file, start, end, replacement });
      }
    }
    for (const child of Object.values(value)) visit(child);
  };
  visit(parseAst(source, { lang: 'ts' }).body);
  return mutations;
}

function* changesOf(node: Node, source: string): Generator<Change> {
  const { type, start, end, operator = '', left, right, test, expression, value } = node;
  const other = swapped[operator];
  if (left && right && other) {
    const at = source.indexOf(operator, left.end);
    yield ['swap', at, at + operator.length, other];
  }
  if (test && (type === 'IfStatement' || type === 'ConditionalExpression')) {
    yield ['negate', test.start, test.end, `!(${source.slice(test.start, test.end)})`];
    yield ['never', test.start, test.end, 'false'];
  }
  if (type === 'ExpressionStatement' && !source.startsWith('super(', start)) yield ['drop', start, end, '{}'];
  if (type === 'ExpressionStatement' && expression?.type === 'AwaitExpression') {
    yield ['no-await', expression.start, expression.start + 'await'.length, 'void'];
  }
  if (type === 'Literal' && typeof value === 'boolean') yield ['flip', start, end, `${!value}`];
  if (type === 'Literal' && (value === 0 || value === 1)) yield ['off-by-one', start, end, `${1 - value}`];
}

import { basename } from 'node:path';
import ts from 'typescript';
import type { EntryPoint } from './entry-points.ts';
import { compilerOptions } from './write-reports.ts';

/**
 * Everything that a program can reach from the exports, whatever the types are called and wherever they are declared.
 * Each node maps steps to the positions of other nodes. Node 0 has the entry points, and node 1 is empty. A step is
 * `.name` for an export or a member, `type Name` for an exported type, `()` for a result, `(0)` for the first argument,
 * `[]` for any key, or `= "text"` for a literal. Others only say something about their node: `needs .name` and
 * `needs (0)` that a member or an argument is required, `is an instance` that only a class makes such values, and
 * `is the unexported Name` that no entry point exports this class.
 */
export type MemberGraph = readonly Readonly<Record<string, number>>[];

export const needs = ' needs ';
export const isInstance = ' is an instance';
export const isUnexported = ' is the unexported ';

const empty = 1;

/** Several times today's number. A type that expands for ever fails, instead of filling the memory. */
const nodesMax = 50_000;

/** Reads the declarations that the build has written. */
export function memberGraph(entryPoints: readonly EntryPoint[]): MemberGraph {
  const { options } = ts.convertCompilerOptionsFromJson(compilerOptions, '.');
  const program = ts.createProgram(
    entryPoints.map(({ declarations }) => declarations),
    options,
  );
  const checker = program.getTypeChecker();
  const modules: Record<string, number> = {};
  const nodes: Record<string, number>[] = [modules, {}];
  const positions = new Map([['', empty]]);
  const ids = new Map<ts.Type, number>();
  const exported = new Set<ts.Symbol>();
  const unvisited: [Record<string, number>, readonly ts.Type[]][] = [];

  /** The members of all alternatives of a union count as those of one node. */
  function positionOf(types: readonly ts.Type[]): number {
    const parts = [...new Set(types.flatMap((type) => partsOf(type, checker, new Set())))];
    for (const part of parts) if (!ids.has(part)) ids.set(part, ids.size);
    const key = parts
      .map((part) => ids.get(part))
      .sort()
      .join();
    const known = positions.get(key);
    if (known !== undefined) return known;
    if (nodes.length > nodesMax)
      throw new Error(`the type ${parts.map((part) => checker.typeToString(part))} has no end`);
    const node = {};
    unvisited.push([node, parts]);
    positions.set(key, nodes.length);
    return nodes.push(node) - 1;
  }

  function fill(node: Record<string, number>, steps: readonly Step[]): void {
    for (const [step, same] of Map.groupBy(steps, ([name]) => name))
      node[step] = positionOf(same.flatMap(([, types]) => types));
  }

  for (const { name, declarations } of entryPoints) {
    const file = program.getSourceFile(declarations);
    const module = file && checker.getSymbolAtLocation(file);
    if (module === undefined) throw new Error(`${declarations} is missing: build the packages first`);
    const node = {};
    modules[name] = nodes.push(node) - 1;
    const symbols = checker.getExportsOfModule(module);
    for (const symbol of symbols) exported.add(declared(symbol, checker));
    fill(
      node,
      symbols.flatMap((symbol) => stepsOfExport(symbol, checker)),
    );
  }
  for (const [node, types] of unvisited)
    fill(
      node,
      types.flatMap((type) => stepsOf(type, checker, exported)),
    );
  return nodes;
}

type Step = readonly [name: string, types: readonly ts.Type[]];

function declared(symbol: ts.Symbol, checker: ts.TypeChecker): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

function stepsOfExport(exported: ts.Symbol, checker: ts.TypeChecker): Step[] {
  const symbol = declared(exported, checker);
  const isValue = symbol.flags & ts.SymbolFlags.Value && !exported.declarations?.some(ts.isTypeOnlyExportDeclaration);
  const steps: Step[] = isValue ? [[`.${exported.name}`, [checker.getTypeOfSymbol(symbol)]]] : [];
  if (symbol.flags & ts.SymbolFlags.Type)
    steps.push([` type ${exported.name}`, [checker.getDeclaredTypeOfSymbol(symbol)]]);
  return steps;
}

function stepsOf(type: ts.Type, checker: ts.TypeChecker, exported: ReadonlySet<ts.Symbol>): Step[] {
  if (type.isStringLiteral()) return [[` = ${JSON.stringify(type.value)}`, []]];
  const isOfClass = ((type.symbol?.flags ?? 0) & ts.SymbolFlags.Class) !== 0;
  const members = checker.getPropertiesOfType(type).flatMap((member): Step[] => {
    const [declaration] = member.declarations ?? [];
    if (member.name === 'prototype' || member.name.startsWith('#') || isForeign(member)) return [];
    if (declaration && ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) return [];
    const name = `.${checker.symbolToString(member)}`;
    const step: Step = [name, [checker.getTypeOfSymbol(member)]];
    return member.flags & ts.SymbolFlags.Optional || isOfClass ? [step] : [step, [needs + name, []]];
  });
  const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()];
  // Each use of a generic method has type parameters of its own, so following those would never end.
  const asDeclared = (call: ts.Signature) =>
    (call.typeParameters && call.declaration && checker.getSignatureFromDeclaration(call.getDeclaration())) || call;
  const calls = signatures
    .map(asDeclared)
    .flatMap((call): Step[] => [
      ['()', [call.getReturnType()]],
      ...call.parameters.map((parameter, at): Step => [`(${at})`, [checker.getTypeOfSymbol(parameter)]]),
    ]);
  const values = checker.getIndexInfosOfType(type).map((index): Step => ['[]', [index.type]]);
  const isRequired = ({ valueDeclaration: node }: ts.Symbol) =>
    node !== undefined && ts.isParameter(node) && !node.dotDotDotToken && !checker.isOptionalParameter(node);
  const counts = signatures.map(({ parameters }) => parameters.filter(isRequired).length);
  const facts = Array.from({ length: signatures.length && Math.min(...counts) }, (_, at) => `${needs}(${at})`);
  if (isOfClass) facts.push(isInstance);
  if (isOfClass && !exported.has(type.symbol)) {
    const file = basename(type.symbol.declarations?.[0]?.getSourceFile().fileName ?? '', '.d.ts');
    facts.push(`${isUnexported}${type.symbol.name} of ${file}.ts`);
  }
  return [...members, ...calls, ...values, ...facts.map((fact): Step => [fact, []])];
}

/** The types that have steps of their own. Promises, arrays and the like stand for what they contain. */
function partsOf(type: ts.Type, checker: ts.TypeChecker, seen: Set<ts.Type>): readonly ts.Type[] {
  if (seen.has(type)) return [];
  seen.add(type);
  const within = (types: readonly ts.Type[]) => types.flatMap((each) => partsOf(each, checker, seen));
  if (type.isUnionOrIntersection()) return within(type.types);
  if (type.isStringLiteral()) return [type];
  if (type.flags & ts.TypeFlags.TypeParameter) return within([checker.getBaseConstraintOfType(type) ?? type]);
  if (!(type.flags & ts.TypeFlags.Object)) return [];
  const { objectFlags } = type as ts.ObjectType;
  const isOwn = !checker.isTupleType(type) && (objectFlags & ts.ObjectFlags.Mapped || !isForeign(type.symbol));
  const isGeneric = objectFlags & ts.ObjectFlags.Reference;
  return isOwn ? [type] : within(isGeneric ? checker.getTypeArguments(type as ts.TypeReference) : []);
}

/** Whether the language, Node.js or a library declares it. */
function isForeign(symbol: ts.Symbol | undefined): boolean {
  return symbol?.declarations?.[0]?.getSourceFile().fileName.includes('/node_modules/') === true;
}

/** A program's syntax tree, with the lookups that the checks of its source need. Parsing never fails. */
import { parser } from '@lezer/javascript';

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

const typescriptParser = parser.configure({ dialect: 'ts' });

const BLOCKS = ['Block', 'ForStatement', 'CatchClause', 'Script'];
/** Ends the search in `const a = b, b = a`. */
const MAX_ALIASES = 5;

/** Leaves out comments. */
export function getChildren(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling)
    if (!child.type.isSkipped) children.push(child);
  return children;
}

export function findAncestor(
  node: SyntaxNode,
  matches: (node: SyntaxNode) => boolean,
): SyntaxNode | null {
  let ancestor = node.parent;
  while (ancestor !== null && !matches(ancestor)) ancestor = ancestor.parent;
  return ancestor;
}

/** Includes methods and arrow functions. */
export const isFunction = (node: SyntaxNode): boolean =>
  /^(Property|MethodDeclaration|ArrowFunction|Function(Declaration|Expression))$/.test(node.name) &&
  node.getChild('ParamList') !== null;

/** The same node can be a different object on each visit. */
export const isSame = (
  one: SyntaxNode | null | undefined,
  other: SyntaxNode | null | undefined,
): boolean => !!one && one.from === other?.from && one.to === other.to && one.name === other.name;

export const contains = (outer: SyntaxNode, inner: SyntaxNode): boolean =>
  outer.from <= inner.from && inner.to <= outer.to;

/** Each is a name or a pattern. A rest parameter is left out. */
export const listParameters = (fn: SyntaxNode): SyntaxNode[] =>
  getChildren(fn.getChild('ParamList') ?? fn).filter(
    ({ name, prevSibling }) =>
      /^VariableDefinition$|Pattern$/.test(name) && prevSibling?.name !== 'Spread',
  );

export class SyntaxTree {
  readonly root: SyntaxNode;
  private readonly nodesByType = new Map<string, SyntaxNode[]>();
  private readonly definitions = new Map<string, { node: SyntaxNode; scope: SyntaxNode }[]>();

  constructor(readonly source: string) {
    const tree = typescriptParser.parse(source);
    this.root = tree.topNode;
    const append = <T>(lists: Map<string, T[]>, key: string, item: T): void =>
      void (lists.get(key)?.push(item) ?? lists.set(key, [item]));
    tree.iterate({ enter: ({ name, node }) => append(this.nodesByType, name, node) });
    for (const node of this.list('VariableDefinition')) {
      const owner = findAncestor(node, ({ name }) => name === 'ParamList' || BLOCKS.includes(name));
      const scope = (owner?.name === 'ParamList' ? owner.parent : owner) ?? this.root;
      append(this.definitions, this.getText(node), { node, scope });
    }
  }

  /** Returns the nodes of these types, each type in source order. */
  list(...types: readonly string[]): readonly SyntaxNode[] {
    return types.flatMap((type) => this.nodesByType.get(type) ?? []);
  }

  getText(node: SyntaxNode | null | undefined): string {
    return node ? this.source.slice(node.from, node.to) : '';
  }

  /** Returns the declaration of a variable, and the function or block in which it is visible. */
  findDefinition(use: SyntaxNode): { node: SyntaxNode; scope: SyntaxNode } | undefined {
    return this.definitions
      .get(this.getText(use))
      ?.filter(({ scope }) => contains(scope, use))
      .sort((a, b) => a.scope.to - a.scope.from - (b.scope.to - b.scope.from))[0];
  }

  /** Returns the expression or function that a key or a variable starts with, following variables and type assertions. */
  findValue(node: SyntaxNode | null | undefined, aliasesLeft = MAX_ALIASES): SyntaxNode | null {
    if (!node || aliasesLeft < 0) return null;
    const follow = (next: SyntaxNode | null | undefined) => this.findValue(next, aliasesLeft - 1);
    const { name, parent } = node;
    if (name === 'VariableName') return follow(this.findDefinition(node)?.node);
    if (name === 'BinaryExpression' && (node.getChild('as') ?? node.getChild('satisfies')))
      return follow(node.firstChild);
    const isKey = parent?.name === 'Property' && node.prevSibling?.name !== ':';
    if (parent === null || (name !== 'VariableDefinition' && !isKey)) return node;
    if (isFunction(parent)) return parent;
    if (isKey)
      return follow(parent.getChild(':') ? parent.lastChild : this.findDefinition(node)?.node);
    const next =
      node.nextSibling?.name === 'TypeAnnotation' ? node.nextSibling.nextSibling : node.nextSibling;
    return next?.name === 'Equals' ? follow(next.nextSibling) : null;
  }
}

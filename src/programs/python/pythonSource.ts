/** A Python program's syntax tree. It is there even if the program does not compile or run. */
import { parser } from '@lezer/python';
import { getPosition } from '../foreignText';

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** What `conclave.Node` provides. */
export const API_NAMES: readonly string[] =
  'id all peers neighbors is_initiator next previous now send broadcast set_timer cancel_timer persist random log'.split(
    ' ',
  );

/** The variables that the simulator reads. */
export const STATUS_NAMES: readonly string[] = ['leader', 'term', 'role', 'parent'];

export interface Parameter {
  readonly name: string;
  readonly isRequired: boolean;
}

export interface Method {
  readonly node: SyntaxNode;
  readonly name: string;
  /** Includes the decorators. */
  readonly lines: { readonly from: number; readonly to: number };
  /** The text of each, such as `@on_message("Vote")`. */
  readonly decorators: readonly string[];
  /** Includes `self`, but not `*args` and `**fields`. */
  readonly parameters: readonly Parameter[];
  readonly hasRest: boolean;
  readonly takesAnyField: boolean;
}

/** An occurrence of `self.name`. */
export interface Attribute {
  readonly node: SyntaxNode;
  readonly name: string;
  readonly isAssigned: boolean;
}

/** True for a target of `=`, which in a statement is followed by another `=`. */
export function isAssigned(node: SyntaxNode): boolean {
  if (node.parent?.name !== 'AssignStatement') return false;
  return node.parent.getChildren('AssignOp').some(({ from }) => from >= node.to);
}

export class PythonSource {
  readonly root: SyntaxNode;
  /** The functions that are defined in a class. */
  readonly methods: readonly Method[];
  readonly attributes: readonly Attribute[];
  /** The targets of assignments in the body of a class. */
  readonly classAttributes: readonly SyntaxNode[];
  private readonly nodesByType = new Map<string, SyntaxNode[]>();
  private nodeClasses: ReadonlySet<string> | undefined;

  /** Parsing never fails. */
  constructor(readonly text: string) {
    const tree = parser.parse(text);
    this.root = tree.topNode;
    tree.iterate({
      enter: ({ name, node }) =>
        void (this.nodesByType.get(name)?.push(node) ?? this.nodesByType.set(name, [node])),
    });
    const isInClass = (statement: SyntaxNode | null): boolean =>
      statement?.parent?.parent?.name === 'ClassDefinition';
    this.methods = this.list('FunctionDefinition').flatMap((node) => {
      const statement = node.parent?.name === 'DecoratedStatement' ? node.parent : node;
      return isInClass(statement) ? this.readMethod(node, statement) : [];
    });
    this.attributes = this.list('MemberExpression')
      .filter((node) => this.getText(node.firstChild) === 'self' && node.getChild('PropertyName'))
      .map((node) => ({ node, name: this.getText(node.lastChild), isAssigned: isAssigned(node) }));
    this.classAttributes = this.list('VariableName').filter(
      (node) => isAssigned(node) && isInClass(node.parent),
    );
  }

  /** Returns the nodes of a type, in source order. */
  list(type: string): readonly SyntaxNode[] {
    return this.nodesByType.get(type) ?? [];
  }

  getText(node: SyntaxNode | null | undefined): string {
    return node ? this.text.slice(node.from, node.to) : '';
  }

  getLine({ from }: Pick<SyntaxNode, 'from'>): number {
    return getPosition(this.text, from).line;
  }

  getLineText(line: number | undefined): string {
    return this.text.split(/\r?\n/)[(line ?? 0) - 1] ?? '';
  }

  /** The names that `self` has if the program is right. */
  listMemberNames(): readonly string[] {
    return [
      ...new Set([
        ...this.attributes.filter((one) => one.isAssigned).map(({ name }) => name),
        ...this.methods.map(({ name }) => name),
        ...this.classAttributes.map((node) => this.getText(node)),
        'leader',
        ...API_NAMES,
      ]),
    ];
  }

  /** True inside a class that is neither the node's class nor one of its bases. There, `self` is not the node. */
  isInHelperClass({ parent }: SyntaxNode): boolean {
    if (parent === null) return false;
    if (parent.name !== 'ClassDefinition') return this.isInHelperClass(parent);
    const names = (this.nodeClasses ??= this.findNodeClasses());
    return names.size > 1 && !names.has(this.getText(parent.getChild('VariableName')));
  }

  /** Of several methods with this name, prefers the one that is marked for `event`, and else the node's last. */
  findMethod(name: string, event?: string): Method | undefined {
    const named = this.methods.filter((one) => one.name === name);
    const isMarked = (text: string): boolean => text.replaceAll("'", '"').includes(`"${event}"`);
    return (
      named.find(({ decorators }) => decorators.some(isMarked)) ??
      named.findLast(({ node }) => !this.isInHelperClass(node)) ??
      named.at(-1)
    );
  }

  private findNodeClasses(): ReadonlySet<string> {
    const classes = this.list('ClassDefinition').map((node) => ({
      name: this.getText(node.getChild('VariableName')),
      bases: this.getText(node.getChild('ArgList')).match(/\w+/g) ?? [],
    }));
    const names = new Set(['Node']);
    for (const { name, bases } of classes)
      if (bases.some((base) => names.has(base))) names.add(name);
    for (const { name, bases } of classes.toReversed())
      if (names.has(name)) for (const base of bases) names.add(base);
    return names;
  }

  private readMethod(node: SyntaxNode, statement: SyntaxNode): Method {
    const names = node.getChild('ParamList')?.getChildren('VariableName') ?? [];
    const follows = (name: SyntaxNode, ...types: readonly string[]): boolean =>
      types.includes(name.prevSibling?.name ?? '');
    const hasDefault = ({ nextSibling: next }: SyntaxNode): boolean =>
      (next?.name === 'TypeDef' ? next.nextSibling : next)?.name === 'AssignOp';
    // A body includes the comments and empty lines after it.
    const code = this.getText(statement).replace(/(\n[ \t]*(#.*)?\r?)*$/, '');
    return {
      node,
      name: this.getText(node.getChild('VariableName')),
      lines: {
        from: this.getLine(statement),
        to: this.getLine({ from: statement.from + code.length }),
      },
      decorators: statement.getChildren('Decorator').map((one) => this.getText(one).trim()),
      parameters: names
        .filter((name) => !follows(name, '*', '**', 'AssignOp'))
        .map((name) => ({ name: this.getText(name), isRequired: !hasDefault(name) })),
      hasRest: names.some((name) => follows(name, '*')),
      takesAnyField: names.some((name) => follows(name, '**')),
    };
  }
}

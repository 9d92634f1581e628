/** Makes mutants of a program: copies with one small change each. */
import { typescriptLanguage } from '@codemirror/lang-javascript';

type SyntaxNode = ReturnType<typeof typescriptLanguage.parser.parse>['topNode'];

export interface ProgramMutant {
  /** The line, and what was replaced. */
  readonly change: string;
  readonly program: string;
}

const REPLACEMENTS = new Map([
  ['<', ['<=', '>']],
  ['<=', ['<']],
  ['>', ['>=', '<']],
  ['>=', ['>']],
  ['===', ['!==']],
  ['!==', ['===']],
  ['+', ['-']],
  ['true', ['false']],
  ['false', ['true']],
]);

/** Lists the texts that can replace the node: no statement, a constant condition, one operand, or another operator. */
function listReplacements(node: SyntaxNode, getText: (node: SyntaxNode) => string): string[] {
  const { name, parent, firstChild, lastChild } = node;
  if (name === 'ExpressionStatement') return [';'];
  if (name === 'ParenthesizedExpression' && parent?.name === 'IfStatement')
    return ['(true)', '(false)'];
  if (name === 'BinaryExpression' && node.getChild('LogicOp') && firstChild && lastChild)
    return [getText(firstChild), getText(lastChild)];
  const isToken = ['CompareOp', 'ArithOp', 'BooleanLiteral'].includes(name);
  return isToken ? (REPLACEMENTS.get(getText(node)) ?? []) : [];
}

export function listProgramMutants(source: string): readonly ProgramMutant[] {
  const mutants: ProgramMutant[] = [];
  const getText = ({ from, to }: SyntaxNode): string => source.slice(from, to);
  typescriptLanguage.parser.parse(source).iterate({
    enter({ node }) {
      const before = source.slice(0, node.from);
      const original = getText(node).replace(/\s+/g, ' ');
      for (const text of listReplacements(node, getText))
        mutants.push({
          change: `line ${before.split('\n').length}: ${original} -> ${text}`,
          program: before + text + source.slice(node.to),
        });
    },
  });
  return mutants;
}

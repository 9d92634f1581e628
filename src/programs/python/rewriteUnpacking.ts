/** MicroPython lacks `[*a, b]` and `{**a}`. This turns them into calls of the guest's `_unpack_`, and keeps every line. */
import { isAssigned } from './pythonSource';
import type { PythonSource, SyntaxNode } from './pythonSource';

/** In the order of the guest's types. */
const DISPLAYS = ['ArrayExpression', 'TupleExpression', 'SetExpression', 'DictionaryExpression'];

type Edit = readonly [from: number, to: number, text: string];

/** `[first, *rest] = items` works as it is, also in a loop. */
function isTarget(node: SyntaxNode): boolean {
  if (node.parent !== null && DISPLAYS.includes(node.parent.name)) return isTarget(node.parent);
  let before = node.prevSibling;
  while (before !== null && before.name !== 'for' && before.name !== 'in')
    before = before.prevSibling;
  return isAssigned(node) || before?.name === 'for';
}

/** Returns the first and last node of each item. */
function listItems(display: SyntaxNode): (readonly [SyntaxNode, SyntaxNode])[] {
  const items: [SyntaxNode, SyntaxNode][] = [];
  let item: [SyntaxNode, SyntaxNode] | null = null;
  for (let node = display.firstChild?.nextSibling; node?.nextSibling; node = node.nextSibling) {
    if (node.name === ',') item = null;
    else if (node.name === 'Comment') continue;
    else if (item === null) items.push((item = [node, node]));
    else item[1] = node;
  }
  return items;
}

function listEdits(source: PythonSource, display: SyntaxNode): Edit[] {
  const isDict = display.name === 'DictionaryExpression';
  const isStar = (node: SyntaxNode): boolean => source.getText(node) === (isDict ? '**' : '*');
  const items = listItems(display);
  if (!items.some(([first]) => isStar(first)) || display.getChild('⚠') || isTarget(display))
    return [];
  const [open, close] = isDict ? ['{', '}'] : ['(', ',)'];
  return [
    [display.from, display.from + 1, `(_unpack_(${DISPLAYS.indexOf(display.name)}, `],
    ...items.flatMap(([first, { to }]): Edit[] => [
      isStar(first) ? [first.from, first.to, '('] : [first.from, first.from, open],
      [to, to, isStar(first) ? ')' : close],
    ]),
    [display.to - 1, display.to, '))'],
  ];
}

export function rewriteUnpacking(source: PythonSource): string {
  const edits = DISPLAYS.flatMap((type) => source.list(type))
    .flatMap((display) => listEdits(source, display))
    .sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  let [result, at] = ['', 0];
  for (const [from, to, text] of edits)
    [result, at] = [result + source.text.slice(at, from) + text, to];
  return result + source.text.slice(at);
}

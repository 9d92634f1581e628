/**
 * Lets React update a page that the browser has translated. Chrome replaces text nodes with `<font>`
 * elements, and Firefox merges and reuses them (https://github.com/facebook/react/issues/11538). React
 * keeps the original nodes, so it would crash when it removes one, and leave stale text when it edits one.
 *
 * So this remembers the children of every element that holds React's text nodes, and puts them back just
 * before React changes that element. The browser then translates it again. Translators run in a world of
 * their own, so their changes do not pass through these prototypes. Nothing says reliably that a page is
 * being translated, so this is always on.
 *
 * Do not add or remove children of such an element with `append()` or `remove()`: that would be undone.
 */

/** An element's children in order, each with its text. */
type Children = ReadonlyMap<ChildNode, string | null>;

const childrenByParent = new WeakMap<Node, Children>();
/** A translator may have detached the text node. */
const parentByText = new WeakMap<Node, Node>();

/** Other text nodes must be left alone, above all those that the user edits in CodeMirror. */
const isReactText = (node: Node): boolean =>
  node.nodeType === Node.TEXT_NODE &&
  Object.keys(node).some((key) => key.startsWith('__reactFiber'));

/** Uses none of the patched methods. */
function restoreChildren(parent: Node, children: Children): void {
  for (const node of Array.from(parent.childNodes)) if (!children.has(node)) node.remove();
  let next = parent.firstChild;
  for (const [node, text] of children) {
    if (node.nodeValue !== text) node.textContent = text;
    // Moving an element that is in its place would take the focus from it.
    if (node === next) next = node.nextSibling;
    else if (next === null) (parent as Element).append(node);
    else next.before(node);
  }
}

function rememberChildren(parent: Node): void {
  const nodes = Array.from(parent.childNodes);
  const texts = nodes.filter(isReactText);
  for (const text of texts) parentByText.set(text, parent);
  if (texts.length === 0) childrenByParent.delete(parent);
  else childrenByParent.set(parent, new Map(nodes.map((node) => [node, node.nodeValue])));
}

function changeUntranslated<Result>(parent: Node, change: () => Result): Result {
  const children = childrenByParent.get(parent);
  if (children !== undefined) restoreChildren(parent, children);
  const result = change();
  rememberChildren(parent);
  return result;
}

/** Call once, before the first render. */
export function tolerateTranslation(): void {
  const { prototype } = Node;
  for (const name of ['appendChild', 'insertBefore', 'removeChild'] as const) {
    const original = prototype[name];
    prototype[name] = function <Child extends Node>(this: Node, node: Child, before?: Node | null) {
      const change = (): Child => Reflect.apply(original, this, [node, before]) as Child;
      return childrenByParent.has(this) || isReactText(node)
        ? changeUntranslated(this, change)
        : change();
    };
  }
  const nodeValue = Object.getOwnPropertyDescriptor(prototype, 'nodeValue')!;
  Object.defineProperty(prototype, 'nodeValue', {
    ...nodeValue,
    set(this: Node, text: string | null) {
      const parent = parentByText.get(this);
      if (parent === undefined) nodeValue.set!.call(this, text);
      else changeUntranslated(parent, () => nodeValue.set!.call(this, text));
    },
  });
}

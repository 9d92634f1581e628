/**
 * Shows a printable document. While the preview is open, the browser prints the document instead of
 * the page. The CSP forbids frames and HTML strings, so the elements are created one by one.
 */
import type { AnyNode } from 'domhandler';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import './print.css';

const HTML_NAMESPACE = 'http://www.w3.org/1999/xhtml';
const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

export function createDomNode(node: AnyNode, parentNamespace = HTML_NAMESPACE): Node | string {
  if (!('attribs' in node)) return 'data' in node ? node.data : '';
  const namespace = node.name === 'svg' ? SVG_NAMESPACE : parentNamespace;
  const element = document.createElementNS(namespace, node.name);
  for (const [name, value] of Object.entries(node.attribs)) element.setAttribute(name, value);
  for (const child of node.children) element.append(createDomNode(child, namespace));
  return element;
}

interface Props<T> {
  readonly label: string;
  readonly content: T;
  /** Must be the same function on every render. */
  readonly build: (content: T) => AnyNode;
  /** Builds an excerpt to show instead of a long document. */
  readonly buildPreview?: (content: T) => AnyNode;
}

export function PrintPreview<T>({ label, content, build, buildPreview }: Props<T>): ReactNode {
  const preview = useRef<HTMLElement>(null);
  useEffect(() => {
    const tree = build(content);
    preview.current?.replaceChildren(
      createDomNode(buildPreview?.(content) ?? tree, HTML_NAMESPACE),
    );
    const sheet = document.createElement('div');
    sheet.className = 'print-sheet';
    sheet.append(createDomNode(tree, HTML_NAMESPACE));
    // The style sheet hides what follows it.
    document.body.prepend(sheet);
    return () => sheet.remove();
  }, [content, build, buildPreview]);
  return <section ref={preview} className="print-preview" aria-label={label} tabIndex={0} />;
}

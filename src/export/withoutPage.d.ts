/**
 * Declares the DOM types that the drawing code needs, because the CLI is compiled without the DOM
 * library (tsconfig.cli.json). Only types are declared, so the CLI still cannot use `document`.
 */
declare module '*?raw';
declare module '*?inline';

interface Document {
  createElementNS(space: string, tag: string): SVGElement;
}
interface Element {
  textContent: string | null;
  readonly firstChild: {
    readonly nodeName: string;
    readonly nextSibling: unknown;
    nodeValue: string | null;
  } | null;
}
interface SVGElement extends Element {
  readonly ownerDocument?: { readonly activeElement: Element | null };
  focus(): void;
  setAttribute(name: string, value: string): void;
  appendChild(child: SVGElement): void;
  remove(): void;
}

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

declare class Path2D {
  constructor(d: string);
}
interface CanvasPattern {
  readonly isPattern: true;
}
interface HTMLCanvasElement {
  getContext(kind: '2d'): CanvasRenderingContext2D | null;
}
interface CanvasRenderingContext2D {
  fillStyle: string | CanvasPattern;
  strokeStyle: string | CanvasPattern;
  lineWidth: number;
  lineCap: string;
  lineJoin: string;
  globalAlpha: number;
  font: string;
  textAlign: string;
  save(): void;
  restore(): void;
  translate(x: number, y: number): void;
  rotate(angle: number): void;
  setLineDash(dash: number[]): void;
  beginPath(): void;
  closePath(): void;
  clip(): void;
  moveTo(x: number, y: number): void;
  lineTo(x: number, y: number): void;
  rect(x: number, y: number, width: number, height: number): void;
  arc(x: number, y: number, radius: number, from: number, to: number): void;
  fill(path?: Path2D): void;
  stroke(path?: Path2D): void;
  fillRect(x: number, y: number, width: number, height: number): void;
  strokeRect(x: number, y: number, width: number, height: number): void;
  fillText(text: string, x: number, y: number): void;
  strokeText(text: string, x: number, y: number): void;
  createPattern(tile: HTMLCanvasElement, how: string): CanvasPattern | null;
}

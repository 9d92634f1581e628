/**
 * A Canvas 2D context that produces SVG elements. It implements only the subset that the timeline
 * painter uses.
 */
import type { SvgNode } from './svgTree';
import { appendSvgNode } from './svgTree';

const roundToTenth = (value: number): number => Math.round(value * 10) / 10;

interface CanvasState {
  fillStyle: unknown;
  strokeStyle: unknown;
  lineWidth: number;
  lineCap: string;
  lineJoin: string;
  globalAlpha: number;
  font: string;
  textAlign: string;
  dash: readonly number[];
  /** The accumulated translations and rotations, as an SVG `transform` value. */
  transform: string;
  parent: SvgNode;
}

/** A stand-in for the browser's `Path2D`. */
export class SvgPath2D {
  constructor(readonly d: string) {}
}

const ANCHORS: { readonly [align: string]: string } = { center: 'middle', right: 'end' };

/** Text is placed by its vertical middle. This is the distance from the middle to the baseline, in em. */
const BASELINE_OFFSET_EM = 0.34;

export class SvgCanvasContext {
  private readonly defs: SvgNode;
  private d = '';
  private readonly savedStates: CanvasState[] = [];
  private state: CanvasState;

  constructor(
    readonly root: SvgNode,
    /** The prefix of every element ID, so that two images on one page do not collide. */
    private readonly name: string,
  ) {
    this.defs = appendSvgNode(root, 'defs');
    this.state = {
      fillStyle: '#000',
      strokeStyle: '#000',
      lineWidth: 1,
      lineCap: 'butt',
      lineJoin: 'miter',
      globalAlpha: 1,
      font: '',
      textAlign: 'left',
      dash: [],
      transform: '',
      parent: root,
    };
  }

  set fillStyle(style: unknown) {
    this.state.fillStyle = style;
  }
  set strokeStyle(style: unknown) {
    this.state.strokeStyle = style;
  }
  set lineWidth(px: number) {
    this.state.lineWidth = px;
  }
  get lineWidth(): number {
    return this.state.lineWidth;
  }
  set lineCap(cap: string) {
    this.state.lineCap = cap;
  }
  set lineJoin(join: string) {
    this.state.lineJoin = join;
  }
  set globalAlpha(alpha: number) {
    this.state.globalAlpha = alpha;
  }
  set font(font: string) {
    this.state.font = font;
  }
  set textAlign(align: string) {
    this.state.textAlign = align;
  }

  save(): void {
    this.savedStates.push({ ...this.state });
  }

  restore(): void {
    this.state = this.savedStates.pop() ?? this.state;
  }

  translate(x: number, y: number): void {
    this.state.transform += `translate(${roundToTenth(x)} ${roundToTenth(y)})`;
  }

  rotate(angle: number): void {
    if (angle !== 0) this.state.transform += `rotate(${roundToTenth((angle * 180) / Math.PI)})`;
  }

  setLineDash(dash: readonly number[]): void {
    this.state.dash = dash;
  }

  beginPath(): void {
    this.d = '';
  }

  moveTo(x: number, y: number): void {
    this.d += `M${roundToTenth(x)} ${roundToTenth(y)}`;
  }

  lineTo(x: number, y: number): void {
    this.d += `L${roundToTenth(x)} ${roundToTenth(y)}`;
  }

  closePath(): void {
    this.d += 'Z';
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.d += `M${roundToTenth(x)} ${roundToTenth(y)}h${roundToTenth(width)}v${roundToTenth(height)}h${roundToTenth(-width)}Z`;
  }

  /** Adds a full circle to the path. Partial arcs are not supported. */
  arc(x: number, y: number, radius: number): void {
    const r = roundToTenth(radius);
    this.d += `M${roundToTenth(x - r)} ${roundToTenth(y)}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;
  }

  fill(path?: SvgPath2D): void {
    this.appendShape('path', { d: path?.d ?? this.d, ...this.filled() });
  }

  stroke(path?: SvgPath2D): void {
    this.appendShape('path', { d: path?.d ?? this.d, ...this.stroked() });
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.appendShape('rect', { ...toRectAttributes(x, y, width, height), ...this.filled() });
  }

  strokeRect(x: number, y: number, width: number, height: number): void {
    this.appendShape('rect', { ...toRectAttributes(x, y, width, height), ...this.stroked() });
  }

  fillText(text: string, x: number, y: number): void {
    this.write(text, x, y, this.filled());
  }

  strokeText(text: string, x: number, y: number): void {
    this.write(text, x, y, this.stroked());
  }

  /** Clips later drawing to the current path, until `restore` is called. */
  clip(): void {
    const id = this.newId();
    appendSvgNode(appendSvgNode(this.defs, 'clipPath', { id }), 'path', { d: this.d });
    this.state.parent = appendSvgNode(this.state.parent, 'g', { 'clip-path': `url(#${id})` });
  }

  /** Creates a stand-in for the small canvas that holds a pattern tile. */
  tile(px: number): { readonly width: number; readonly getContext: () => SvgCanvasContext } {
    const pattern = appendSvgNode(this.defs, 'pattern', {
      id: this.newId(),
      patternUnits: 'userSpaceOnUse',
      width: px,
      height: px,
    });
    return { width: px, getContext: () => new SvgCanvasContext(pattern, `${this.name}-tile`) };
  }

  createPattern(tile: { readonly getContext: () => SvgCanvasContext }): string {
    return `url(#${tile.getContext().root.attribs['id'] ?? ''})`;
  }

  private newId(): string {
    return `${this.name}-${this.defs.children.length + 1}`;
  }

  private filled(): { readonly [name: string]: string | number } {
    return { fill: String(this.state.fillStyle) };
  }

  private stroked(): { readonly [name: string]: string | number } {
    const { strokeStyle, lineWidth, lineCap, lineJoin, dash } = this.state;
    return {
      fill: 'none',
      stroke: String(strokeStyle),
      'stroke-width': lineWidth,
      'stroke-linecap': lineCap,
      'stroke-linejoin': lineJoin,
      ...(dash.length > 0 && { 'stroke-dasharray': dash.join(' ') }),
    };
  }

  private write(
    text: string,
    x: number,
    y: number,
    paint: { readonly [name: string]: string | number },
  ): void {
    const size = Number.parseFloat(this.state.font);
    const anchor = ANCHORS[this.state.textAlign];
    const place = {
      x: roundToTenth(x),
      y: roundToTenth(y + BASELINE_OFFSET_EM * size),
      'font-size': size,
    };
    this.appendShape(
      'text',
      { ...place, ...(anchor !== undefined && { 'text-anchor': anchor }), ...paint },
      text,
    );
  }

  private appendShape(
    tag: string,
    attributes: { readonly [name: string]: string | number },
    text = '',
  ): void {
    const { globalAlpha, transform, parent } = this.state;
    if (attributes['d'] === '') return;
    appendSvgNode(
      parent,
      tag,
      {
        ...attributes,
        ...(globalAlpha < 1 && { opacity: globalAlpha }),
        ...(transform !== '' && { transform }),
      },
      text,
    );
  }
}

function toRectAttributes(x: number, y: number, width: number, height: number) {
  return {
    x: roundToTenth(x),
    y: roundToTenth(y),
    width: roundToTenth(width),
    height: roundToTenth(height),
  };
}

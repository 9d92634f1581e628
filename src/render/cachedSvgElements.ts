/**
 * SVG element wrappers that cache their attributes, so that a frame writes only what changed.
 * Elements come from an injected factory, so tests and text export need no DOM.
 */
import type { Box } from '../drawing/types';
import { updateText } from './updateText';

export type SvgElementFactory = (tag: string) => SVGElement;

/** An SVG element that skips writes of unchanged attributes and text. */
export class CachedSvgElement {
  private readonly values = new Map<string, string | number>();

  constructor(readonly element: SVGElement) {}

  /** Sets an attribute if its value changed. Numbers are rounded to one decimal place. */
  set(name: string, value: string | number): this {
    const next = typeof value === 'number' ? roundToTenth(value) : value;
    if (this.values.get(name) === next) return this;
    this.values.set(name, next);
    this.element.setAttribute(name, String(next));
    return this;
  }

  text(value: string): this {
    if (this.values.get('#text') !== value) {
      this.values.set('#text', value);
      updateText(this.element, value);
    }
    return this;
  }

  setBox({ x, y, w, h }: Box): this {
    return this.set('x', x).set('y', y).set('width', w).set('height', h);
  }

  /** Writes a line of text that is centered vertically on `y`. */
  setLine(text: string, x: number, y: number, fontPx: number): this {
    return this.set('font-size', fontPx)
      .set('x', x)
      .set('y', y + fontPx * 0.34)
      .text(text);
  }

  /** Shows or hides the element without removing it from the DOM. */
  show(visible: boolean): this {
    return this.set('display', visible ? 'inline' : 'none');
  }
}

/** Rounds a coordinate to 0.1 px. More precision is invisible and makes the markup longer. */
export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}

export function appendSvgChild(
  make: SvgElementFactory,
  parent: CachedSvgElement,
  tag: string,
  className = '',
): CachedSvgElement {
  const wrapper = new CachedSvgElement(make(tag));
  if (className !== '') wrapper.set('class', className);
  parent.element.appendChild(wrapper.element);
  return wrapper;
}

/**
 * A pool of reusable elements. Elements are created on demand, and hidden rather than removed when
 * unused.
 */
export class SvgElementPool<T extends { readonly root: CachedSvgElement }> {
  private readonly items: T[] = [];
  private used = 0;

  constructor(private readonly create: () => T) {}

  /** Starts a frame, making every pooled element available again. */
  begin(): void {
    this.used = 0;
  }

  next(): T {
    let item = this.items[this.used];
    if (item === undefined) {
      item = this.create();
      this.items.push(item);
    }
    this.used++;
    item.root.show(true);
    return item;
  }

  /** Hides the elements that this frame did not use. */
  end(): void {
    for (let i = this.used; i < this.items.length; i++) this.items[i]?.root.show(false);
  }
}

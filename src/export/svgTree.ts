/**
 * A minimal SVG element tree that the painters can fill without a DOM. All content is escaped on
 * serialization, so text can never become markup.
 */
import { render } from 'dom-serializer';
import type { ChildNode } from 'domhandler';
import { Element, Text, isTag } from 'domhandler';
import { appendChild, removeElement, textContent } from 'domutils';
import type { SvgElementFactory } from '../render/cachedSvgElements';

/** Characters that XML forbids even when escaped: control characters and unpaired surrogates. */
const INVALID_XML_CHARACTERS =
  // oxlint-disable-next-line no-control-regex -- these are the characters that are meant
  /[\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;

export const sanitizeXmlText = (text: string): string =>
  text.replace(INVALID_XML_CHARACTERS, '\uFFFD');

export const createTextNode = (text: string): Text => new Text(sanitizeXmlText(text));

/** Implements the part of `SVGElement` that the painters use. */
export class SvgNode extends Element {
  constructor(tag: string, attributes: { readonly [name: string]: string | number } = {}) {
    super(tag, {});
    for (const [name, value] of Object.entries(attributes)) this.setAttribute(name, String(value));
  }

  setAttribute(name: string, value: string): void {
    this.attribs[name] = sanitizeXmlText(value);
  }

  appendChild(child: ChildNode): void {
    appendChild(this, child);
  }

  remove(): void {
    removeElement(this);
  }

  get textContent(): string {
    return textContent(this);
  }

  set textContent(text: string) {
    for (const child of this.children) removeElement(child);
    if (text !== '') appendChild(this, createTextNode(text));
  }
}

/** Creates an element, appends it to `parent` and returns it. */
export function appendSvgNode(
  parent: SvgNode,
  tag: string,
  attributes?: { readonly [name: string]: string | number },
  text = '',
): SvgNode {
  const shape = new SvgNode(tag, attributes);
  if (text !== '') shape.textContent = text;
  parent.appendChild(shape);
  return shape;
}

export const getChildElements = (shape: Element): readonly Element[] =>
  shape.children.filter(isTag);

/** The casts are safe because `SvgNode` has every `SVGElement` member that the painters use. */
export const createHeadlessSvgElement: SvgElementFactory = (tag) =>
  new SvgNode(tag) as unknown as SVGElement;

export const castToDomSvgElement = (shape: SvgNode): SVGElement => shape as unknown as SVGElement;

export const serializeSvg = (shape: Element): string =>
  render(shape, { xmlMode: true, encodeEntities: 'utf8' });

/**
 * Converts the app's React SVG elements to an SVG tree without React's renderer. Components have no
 * hooks, so they are called as plain functions.
 */
import type { ReactElement, ReactNode } from 'react';
import { Fragment, isValidElement } from 'react';
import { SvgNode } from './svgTree';

type Props = Readonly<Record<string, unknown>>;

/** SVG attributes that are camelCase in SVG too. Other React props are converted to kebab-case. */
const CAMEL_CASE_ATTRIBUTES = /^(viewBox|pattern[A-Z]\w*|clipPathUnits)$/;

function toAttributeName(prop: string): string {
  if (prop === 'className') return 'class';
  return CAMEL_CASE_ATTRIBUTES.test(prop)
    ? prop
    : prop.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

function appendNode(node: ReactNode, parent: SvgNode): void {
  if (Array.isArray(node)) {
    for (const one of node as readonly ReactNode[]) appendNode(one, parent);
  } else if (isValidElement(node)) appendElement(node as ReactElement<Props>, parent);
  else if (typeof node === 'string' || typeof node === 'number') {
    parent.textContent += String(node);
  }
}

function appendElement({ type, props }: ReactElement<Props>, parent: SvgNode): void {
  const { children, ...rest } = props;
  if (type === Fragment) return appendNode(children as ReactNode, parent);
  if (typeof type === 'function') {
    return appendNode((type as (given: Props) => ReactNode)(props), parent);
  }
  const shape = new SvgNode(String(type));
  for (const [prop, value] of Object.entries(rest)) {
    if (value !== undefined && value !== null)
      shape.setAttribute(toAttributeName(prop), String(value));
  }
  parent.appendChild(shape);
  appendNode(children as ReactNode, shape);
}

/** Appends to `parent` the elements that React would render there. */
export function renderReactToSvgTree(parent: SvgNode, drawing: ReactNode): void {
  appendNode(drawing, parent);
}

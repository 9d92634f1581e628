/**
 * Converts the app's React SVG elements to an SVG tree without React's renderer. Components have no
 * hooks, so they are called as plain functions.
 */
import type { ReactElement, ReactNode } from 'react';
import { Fragment, isValidElement } from 'react';
import { Shape } from './tree';

type Props = Readonly<Record<string, unknown>>;

/** SVG attributes that are camelCase in SVG too. Other React props are converted to kebab-case. */
const KEEPS_CAPITALS = /^(viewBox|pattern[A-Z]\w*|clipPathUnits)$/;

function nameOf(prop: string): string {
  if (prop === 'className') return 'class';
  return KEEPS_CAPITALS.test(prop)
    ? prop
    : prop.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

function place(node: ReactNode, parent: Shape): void {
  if (Array.isArray(node)) {
    for (const one of node as readonly ReactNode[]) place(one, parent);
  } else if (isValidElement(node)) draw(node as ReactElement<Props>, parent);
  else if (typeof node === 'string' || typeof node === 'number') {
    parent.textContent += String(node);
  }
}

function draw({ type, props }: ReactElement<Props>, parent: Shape): void {
  const { children, ...rest } = props;
  if (type === Fragment) return place(children as ReactNode, parent);
  if (typeof type === 'function') {
    return place((type as (given: Props) => ReactNode)(props), parent);
  }
  const shape = new Shape(String(type));
  for (const [prop, value] of Object.entries(rest)) {
    if (value !== undefined && value !== null) shape.setAttribute(nameOf(prop), String(value));
  }
  parent.appendChild(shape);
  place(children as ReactNode, shape);
}

/** Appends to `parent` the elements that React would render there. */
export function drawInto(parent: Shape, drawing: ReactNode): void {
  place(drawing, parent);
}

/**
 * Inlines the app's style sheets into SVG elements as presentation attributes, which every SVG
 * viewer understands. CSS variables are resolved.
 */
import { compile } from 'css-select';
import type { Selector } from 'css-what';
import { parse } from 'css-what';
import type { Element } from 'domhandler';
import { prepend, removeElement } from 'domutils';
import type { Element as Styled } from 'stylis';
import { compile as readSheet } from 'stylis';
import manyCss from '../styles/many.css?raw';
import messagesCss from '../styles/messages.css?raw';
import nodesCss from '../styles/nodes.css?raw';
import ringsCss from '../styles/rings.css?raw';
import stageCss from '../styles/stage.css?raw';
import stripCss from '../styles/strip.css?raw';
import themeCss from '../styles/theme.css?raw';
import { shapesIn } from './tree';

export type Look = 'paper' | 'night';

type Values = { readonly [name: string]: string };

interface Rule {
  readonly fits: (element: Element) => boolean;
  /** The more specific rule wins. Among equally specific rules, the later one wins. */
  readonly weight: number;
  readonly values: readonly (readonly [string, string])[];
}

/**
 * The CSS properties that have an SVG attribute. Others, such as cursors, spacing and transitions,
 * matter only in the app.
 */
const ATTRIBUTES: ReadonlySet<string> = new Set([
  'fill',
  'fill-opacity',
  'opacity',
  'paint-order',
  'rx',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'font-size',
  'font-weight',
  'text-anchor',
  'text-decoration',
]);

/** Listed in the app's load order, which the cascade depends on. */
const SHEETS = [stageCss, messagesCss, nodesCss, ringsCss, stripCss, manyCss];

const isRule = ({ type }: Styled): boolean => type === 'rule';

function valuesOf({ children }: Styled): readonly (readonly [string, string])[] {
  if (!Array.isArray(children)) return [];
  return children.flatMap(({ type, props, children: value }) =>
    type === 'decl' && typeof props === 'string' && typeof value === 'string'
      ? [[props, value] as const]
      : [],
  );
}

/** CSS specificity: IDs outweigh classes and attributes, which outweigh tags. */
function weightOf(selector: readonly Selector[]): number {
  return selector.reduce((sum, part) => {
    if (part.type === 'tag') return sum + 1;
    if (part.type !== 'attribute') return sum;
    return sum + (part.name === 'id' ? 10_000 : 100);
  }, 0);
}

function rulesOf(sheet: string): readonly Rule[] {
  return readSheet(sheet)
    .filter(isRule)
    .flatMap((rule) => {
      const values = valuesOf(rule).filter(
        ([name]) => name.startsWith('--') || ATTRIBUTES.has(name),
      );
      if (values.length === 0) return [];
      return parse(rule.value)
        .filter((selector) => !selector.some(({ type }) => type.startsWith('pseudo')))
        .map((selector) => ({
          fits: compile<Element, Element>([selector]),
          weight: weightOf(selector),
          values,
        }));
    });
}

/**
 * The attributes that selectors match on. Elements get the same styles if they and their ancestors
 * agree on these.
 */
const ASKED = ['class', 'data-spot'];

let rules: readonly Rule[] | undefined;
const allRules = (): readonly Rule[] =>
  (rules ??= SHEETS.flatMap(rulesOf).toSorted((a, b) => a.weight - b.weight));

const tokensOf = new Map<Look, Values>();

/** Returns the CSS custom properties of a theme. */
export function tokens(look: Look): Values {
  let known = tokensOf.get(look);
  if (known === undefined) {
    const ours = readSheet(themeCss).filter(
      (rule) =>
        isRule(rule) &&
        (rule.props as readonly string[]).some((one) =>
          [':root', `:root[data-theme='${look}']`].includes(one),
        ),
    );
    known = Object.fromEntries(ours.flatMap(valuesOf));
    tokensOf.set(look, known);
  }
  return known;
}

const REM_PX = 16;

/**
 * Converts a CSS value to an attribute value: resolves variables and writes lengths as unitless
 * pixels.
 */
function plain(value: string, variables: Values): string {
  const whole = value.replace(/var\(--([\w-]+)\)/g, (all, name: string) => {
    const found = variables[`--${name}`];
    if (found === undefined) throw new Error(`${all} is not defined in any style sheet`);
    return plain(found, variables);
  });
  return whole
    .replace(/([\d.]+)rem\b/g, (_, rem: string) => String(Number(rem) * REM_PX))
    .replace(/([\d.]+)px\b/g, '$1');
}

/** Attributes that an exported image does not need. */
const OF_THE_PAGE = /^(class|role|tabindex|focusable|aria-|data-)/;

const isClear = (paint: string | undefined): boolean => paint === 'none' || paint === 'transparent';

function isUnseen({ name, attribs, children }: Element): boolean {
  if (name === 'g' && children.length === 0) return true;
  if (attribs['display'] === 'none' || attribs['d'] === '') return true;
  const hasStroke = attribs['stroke'] !== undefined && !isClear(attribs['stroke']);
  return /^(path|circle|rect|line)$/.test(name) && isClear(attribs['fill']) && !hasStroke;
}

/**
 * Moves a stroke that is painted under the fill into a separate element. Viewers without
 * `paint-order` support would otherwise paint it over the text.
 */
function layRim(element: Element): void {
  const { attribs } = element;
  const isUnder = attribs['paint-order'] === 'stroke';
  delete attribs['paint-order'];
  if (!isUnder || attribs['stroke'] === undefined || isClear(attribs['stroke'])) return;
  const rim = element.cloneNode(true);
  rim.attribs['fill'] = 'none';
  delete rim.attribs['text-decoration'];
  prepend(element, rim);
  for (const name of Object.keys(attribs)) if (name.startsWith('stroke')) delete attribs[name];
}

const known = new Map<string, Values>();

/**
 * Returns the declarations that match an element. `cacheKey` identifies the element and its
 * ancestors.
 */
function saidOf(element: Element, place: string): Values {
  let said = known.get(place);
  if (said === undefined) {
    const rulesOfIt = allRules().filter(({ fits }) => fits(element));
    said = Object.fromEntries(rulesOfIt.flatMap(({ values }) => values));
    known.set(place, said);
  }
  return said;
}

function dressIn(element: Element, variables: Values, above: string): void {
  const { attribs } = element;
  if (attribs['display'] === 'none') return removeElement(element);
  const place = `${above}>${element.name} ${ASKED.map((name) => attribs[name]).join(' ')}`;
  const own = saidOf(element, place);
  const inherited: { [name: string]: string } = { ...variables };
  for (const [name, value] of Object.entries(own))
    if (name.startsWith('--')) inherited[name] = value;
  for (const child of shapesIn(element)) dressIn(child, inherited, place);
  for (const [name, value] of Object.entries({ ...attribs, ...own })) {
    if (OF_THE_PAGE.test(name)) delete attribs[name];
    else if (!name.startsWith('--')) attribs[name] = plain(value, inherited);
  }
  delete attribs['display'];
  if (isUnseen(element)) removeElement(element);
  else layRim(element);
}

/**
 * Inlines the styles of an element and its descendants. Selectors also match the classes of its
 * ancestors.
 */
export function dress(element: Element, look: Look): void {
  dressIn(element, tokens(look), '');
}

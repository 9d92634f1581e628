/**
 * Prepares the page for printing: a title, the cluster view and caption in the light theme, and a
 * footer with the run's details and share link. The print style sheet hides everything else.
 */
import i18next from 'i18next';
import type { App } from '../../state/context/app';
import { printTexts } from '../../../i18n/en/print';
import { addPageTexts } from '../../../i18n/words';
import { addressOf } from '../../lib/copying';
import './print.css';

addPageTexts(printTexts);

/**
 * Longer URLs are useless on paper and are shortened. In a PDF the link still points to the full
 * URL.
 */
const WRITTEN_MAX = 400;
/** Margin around the cluster view, in SVG units. */
const MARGIN = 12;

function element(tag: 'header' | 'footer', ...content: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.className = 'printed';
  made.append(...content);
  return made;
}

function whichRun({ session, algorithms, ways }: App): HTMLElement {
  const { algorithm: id, nodes, seed } = session.scenario;
  const algorithm = algorithms.find((one) => one.id === id)?.name ?? id;
  const count = typeof nodes === 'number' ? nodes : nodes.length;
  const { event } = session.playhead;
  const link = document.createElement('a');
  link.href = addressOf(ways.addressAtOnce() ?? window.location.hash);
  const isShort = link.href.length <= WRITTEN_MAX;
  link.textContent = isShort ? link.href : addressOf('');
  return element(
    'footer',
    i18next.t('print.run', { algorithm, count, seed: seed ?? '1', event }),
    ' ',
    link,
  );
}

/**
 * Crops each stage to its content, removing the space reserved for panels. Returns a function that
 * undoes the crop.
 */
function cropPictures(): () => void {
  const all = [...document.querySelectorAll<SVGSVGElement>('.stage-frame > svg')].map((svg) => {
    const before = svg.getAttribute('viewBox') ?? '';
    const { x, y, width, height } = svg.getBBox();
    const box = [x - MARGIN, y - MARGIN, width + 2 * MARGIN, height + 2 * MARGIN];
    svg.setAttribute('viewBox', box.join(' '));
    return () => svg.setAttribute('viewBox', before);
  });
  return () => {
    for (const restore of all) restore();
  };
}

/** Returns a function that restores the page after printing. */
function prepare(app: App): () => void {
  const { dataset } = document.documentElement;
  const { theme = 'paper' } = dataset;
  dataset['theme'] = 'paper';
  const uncrop = cropPictures();
  const title = document.createElement('h1');
  title.textContent = document.title;
  const around = [element('header', title), whichRun(app)] as const;
  document.body.prepend(around[0]);
  document.body.append(around[1]);
  return () => {
    dataset['theme'] = theme;
    uncrop();
    for (const one of around) one.remove();
  };
}

export function bindPrinting(app: App): void {
  let restore = (): void => undefined;
  window.addEventListener('beforeprint', () => {
    restore();
    restore = prepare(app);
  });
  window.addEventListener('afterprint', () => {
    restore();
    restore = () => undefined;
  });
}

/**
 * A printed page is the picture with its sentence, under its name and in light colours; below stands which run it is, and
 * its link. The style sheet leaves out the rest.
 */
import i18next from 'i18next';
import type { App } from '../../state/context/app';
import { printTexts } from '../../../i18n/en/print';
import { addPageTexts } from '../../../i18n/words';
import { addressOf } from '../../lib/copying';
import './print.css';

addPageTexts(printTexts);

/** A longer address is no help on paper; in a PDF what stands in its place still leads there. */
const WRITTEN_MAX = 400;
/** Around the picture, in its own units. */
const MARGIN = 12;

function element(tag: 'header' | 'footer', ...content: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.className = 'printed';
  made.append(...content);
  return made;
}

/** Which run this is, in words and as a link. */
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

/** The stage keeps room for panels: on paper a picture is no larger than what is drawn. Returns what undoes it. */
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

/** Makes the page one to be printed; returns what makes it the page again. */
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

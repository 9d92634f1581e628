/**
 * Prepares the page for printing: a title, the cluster view and caption in the light theme, and a
 * footer with the run's details and share link. The print style sheet hides everything else.
 */
import i18next from 'i18next';
import type { App } from '../../state/context/appContext';
import { printTexts } from '../../../i18n/en/print';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { hideLabCode } from '../../lib/route';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { encodeLinkForStudents } from '../../state/persistence/runLinkAndFileCodec';
import { findReachWarning, getShareUrl } from '../../lib/shareUrl';
import { getShownApp } from '../../state/context/currentMode';
import './print.css';

registerUiTranslations(printTexts);

/**
 * Longer URLs are useless on paper and are shortened. In a PDF the link still points to the full
 * URL.
 */
const MAX_PRINTED_URL_LENGTH = 400;
/** Margin around the cluster view, in SVG units. */
const MARGIN = 12;

function createPrintElement(
  tag: 'header' | 'footer',
  ...content: readonly (Node | string)[]
): HTMLElement {
  const created = document.createElement(tag);
  created.className = 'printed';
  created.append(...content);
  return created;
}

/** A printout is for students, so its link has neither a lab's code nor speaker notes. */
function getPrintedFragment({ runAccess }: App): string {
  const fragment = hideLabCode(runAccess.getUrlFragmentSync() ?? window.location.hash);
  const link = fragment.startsWith('#s=') ? encodeLinkForStudents(runAccess.content()) : null;
  return link?.ok === true ? link.value : fragment;
}

function createRunFooter(app: App): HTMLElement {
  const { session } = app;
  const { nodes, seed } = session.scenario;
  const algorithm = getAlgorithmName(session.scenario);
  const count = typeof nodes === 'number' ? nodes : nodes.length;
  const { event } = session.playhead;
  const link = document.createElement('a');
  link.href = getShareUrl(getPrintedFragment(app));
  const isShort = link.href.length <= MAX_PRINTED_URL_LENGTH;
  link.textContent = isShort ? link.href : getShareUrl('');
  return createPrintElement(
    'footer',
    i18next.t('print.run', { algorithm, count, seed: seed ?? '1', event }),
    ' ',
    link,
    ` ${findReachWarning() ?? ''}`,
  );
}

/**
 * Crops each cluster drawing to its content, removing the space reserved for panels. Returns a
 * function that undoes the crop.
 */
function cropStages(): () => void {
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
function prepareForPrint(app: App): () => void {
  const { dataset } = document.documentElement;
  const { theme = 'paper' } = dataset;
  dataset['theme'] = 'paper';
  const uncrop = cropStages();
  const title = document.createElement('h1');
  title.textContent = document.title;
  const headerAndFooter = [createPrintElement('header', title), createRunFooter(app)] as const;
  document.querySelector('#root')?.before(headerAndFooter[0]);
  document.body.append(headerAndFooter[1]);
  return () => {
    dataset['theme'] = theme;
    uncrop();
    for (const one of headerAndFooter) one.remove();
  };
}

export function addPrintEventListeners(app: App): void {
  let restore = (): void => undefined;
  window.addEventListener('beforeprint', () => {
    restore();
    restore = prepareForPrint(getShownApp(app));
  });
  window.addEventListener('afterprint', () => {
    restore();
    restore = () => undefined;
  });
}

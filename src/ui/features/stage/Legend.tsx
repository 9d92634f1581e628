/**
 * One line under the stage that explains the kinds of mark now visible, each with its own small
 * drawing. Which ones is the scene's to say; it changes a few times a second at most. While the run
 * plays, what has gone keeps its place for a while: nobody reads a line whose words jump.
 */
import type { ReactNode, RefObject } from 'react';
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Drawing } from '../../../render/Drawing';
import { useApp } from '../../state/context/app';
import { WithTerms } from '../glossary/WithTerms';
import type { LegendEntry } from '../../../scene/legend';
import { legendOf } from '../../../scene/legend';
import { fitEntries } from '../../../scene/legendFit';
import { entryWords } from '../../../scene/legendWords';
import { legendTexts } from '../../../i18n/en/legend';
import { addPageTexts } from '../../../i18n/words';
import { Figures } from './Figures';
import { useEntries } from './legendEntries';
import type { Scene, SceneView } from '../../../scene/types';

addPageTexts(legendTexts);

interface LegendProps {
  readonly scene: Scene;
  /** What puts the algorithm's own texts into words. */
  readonly words: SceneView['words'];
}

/** Room for the button that shows the rest, px. */
const MORE_PX = 80;

/** The line of each entry; -1: it has no room. An entry is there whole or not at all. */
function linesOf(list: HTMLElement): readonly number[] {
  const items = [...list.querySelectorAll<HTMLElement>('.figures, [data-entry]')];
  // An empty legend has no first entry to measure a line by.
  if (items.length === 0) return [];
  const before = items.filter((one) => !one.hasAttribute('data-entry')).length;
  const { paddingLeft, paddingRight, columnGap } = getComputedStyle(list);
  // On a phone what is longer than the screen goes on below: only the first one may, and takes a line more.
  const linePx = Math.min(...items.map((one) => one.offsetHeight)) || 1;
  const [isFirstTall, ...areTall] = items.map((one) => one.offsetHeight > linePx + 1);
  const lines = Math.round(list.clientHeight / linePx) - Number(isFirstTall);
  const fitted = fitEntries(
    items.map((one, at) => (areTall[at - 1] === true ? Infinity : one.offsetWidth + 1)),
    {
      width: list.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight),
      lines: Math.max(1, lines),
      gap: parseFloat(columnGap),
      morePx: MORE_PX,
    },
  );
  return items.map((_, at) => fitted.find(({ index }) => index === at)?.line ?? -1).slice(before);
}

/** The same, measured whenever the line or an entry changes; as it last was while the legend is open. */
function useLines(
  list: RefObject<HTMLUListElement | null>,
  shown: string,
  open: boolean,
): readonly number[] {
  const [lines, setLines] = useState<readonly number[]>([]);
  const closedPx = useRef(0);
  useLayoutEffect(() => {
    const element = list.current;
    if (element === null) return;
    if (open) {
      element.style.marginTop = `${closedPx.current - element.offsetHeight}px`;
      return;
    }
    element.style.marginTop = '';
    const measure = (): void => {
      closedPx.current = element.clientHeight;
      const now = linesOf(element);
      setLines((was) => (was.join() === now.join() ? was : now));
    };
    measure();
    const size = new ResizeObserver(measure);
    size.observe(element);
    // Their words may come later, or in another type.
    for (const item of element.children) size.observe(item);
    return () => size.disconnect();
  }, [list, shown, open]);
  return lines;
}

export function Legend({ scene, words }: LegendProps): ReactNode {
  const { t } = useTranslation();
  const of = useMemo(() => legendOf(scene), [scene]);
  const dots = scene.messages.some(({ form }) => form === 'dot');
  const now = of.legend;
  const entries = useEntries(of);
  const { session } = useApp();
  const wordsOf = ({ key, of: last }: LegendEntry): string =>
    entryWords(key, last, session.algorithm, (id, values = {}) => t(id, values), words);
  // What has gone does not say again what something else says.
  const shown = entries.filter(
    (one) => now.includes(one.key) || !now.some((key) => wordsOf({ key, of }) === wordsOf(one)),
  );
  const list = useRef<HTMLUListElement>(null);
  const [wanted, want] = useState(false);
  const lines = useLines(list, shown.map(({ key }) => key).join(), wanted);
  const left = lines.filter((line) => line < 0).length;
  const open = wanted && left > 0;
  return (
    <ul ref={list} className={open ? 'legend is-open' : 'legend'} aria-label={t('legend.region')}>
      <Figures words={words} />
      {shown.map((one, at) => (
        <li
          key={one.key}
          data-entry
          className={lines[at] === -1 && !open ? 'is-left-out' : ''}
          style={{ order: open ? 0 : lines[at] }}
        >
          <Drawing of={one.key} initial={one.of.legendInitials[one.key]} dots={dots} />
          <span>
            <WithTerms text={wordsOf(one)} />
          </span>
        </li>
      ))}
      {left > 0 && (
        <li className="legend__more">
          <button type="button" aria-expanded={open} onClick={() => want(!open)}>
            {open ? t('legend.fewer') : t('legend.more', { count: left })}
          </button>
        </li>
      )}
    </ul>
  );
}

/**
 * The legend below the stage, with a small icon for each kind of mark in the current scene. During
 * playback, entries linger for a while after their marks disappear, because a line that keeps
 * shifting is unreadable.
 */
import type { ReactNode, RefObject } from 'react';
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LegendIcon } from '../../../render/LegendIcon';
import { useApp } from '../../state/context/app';
import { GlossaryText } from '../glossary/GlossaryText';
import type { LegendEntry } from '../../../scene/legend';
import { buildLegend } from '../../../scene/legend';
import { layoutLegendEntries } from '../../../scene/legendLayout';
import { formatLegendEntry } from '../../../scene/legendText';
import { legendTexts } from '../../../i18n/en/legend';
import { addPageTexts } from '../../../i18n/translations';
import { WorkloadMetrics } from './WorkloadMetrics';
import { useLegendEntries } from './legendEntries';
import type { Scene, SceneViewOptions } from '../../../scene/types';

addPageTexts(legendTexts);

interface LegendProps {
  readonly scene: Scene;
  /** Translates the algorithm's own texts. */
  readonly words: SceneViewOptions['words'];
}

const MORE_BUTTON_WIDTH_PX = 80;

/**
 * Returns the line on which each entry fits, or -1 if it does not fit. Entries are never truncated.
 */
function measureEntryLines(list: HTMLElement): readonly number[] {
  const items = [...list.querySelectorAll<HTMLElement>('.figures, [data-entry]')];
  // An empty legend has no entry to take the line height from.
  if (items.length === 0) return [];
  const before = items.filter((one) => !one.hasAttribute('data-entry')).length;
  const { paddingLeft, paddingRight, columnGap } = getComputedStyle(list);
  // On a phone, an entry wider than the screen wraps. Only the first entry may wrap, which uses up
  // an extra line.
  const linePx = Math.min(...items.map((one) => one.offsetHeight)) || 1;
  const [isFirstTall, ...areTall] = items.map((one) => one.offsetHeight > linePx + 1);
  const lines = Math.round(list.clientHeight / linePx) - Number(isFirstTall);
  const fitted = layoutLegendEntries(
    items.map((one, at) => (areTall[at - 1] === true ? Infinity : one.offsetWidth + 1)),
    {
      width: list.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight),
      lines: Math.max(1, lines),
      gap: parseFloat(columnGap),
      morePx: MORE_BUTTON_WIDTH_PX,
    },
  );
  return items.map((_, at) => fitted.find(({ index }) => index === at)?.line ?? -1).slice(before);
}

/**
 * Measures again whenever the list or an entry is resized. Keeps the last result while the legend
 * is expanded.
 */
function useEntryLines(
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
      const now = measureEntryLines(element);
      setLines((was) => (was.join() === now.join() ? was : now));
    };
    measure();
    const size = new ResizeObserver(measure);
    size.observe(element);
    // An entry's text or font may load later.
    for (const item of element.children) size.observe(item);
    return () => size.disconnect();
  }, [list, shown, open]);
  return lines;
}

export function Legend({ scene, words }: LegendProps): ReactNode {
  const { t } = useTranslation();
  const of = useMemo(() => buildLegend(scene), [scene]);
  const dots = scene.messages.some(({ form }) => form === 'dot');
  const now = of.legend;
  const entries = useLegendEntries(of);
  const { session } = useApp();
  const getEntryLabel = ({ key, of: last }: LegendEntry): string =>
    formatLegendEntry(key, last, session.algorithm, (id, values = {}) => t(id, values), words);
  // Hide a lingering entry if a current entry has the same label.
  const shown = entries.filter(
    (one) =>
      now.includes(one.key) ||
      !now.some((key) => getEntryLabel({ key, of }) === getEntryLabel(one)),
  );
  const list = useRef<HTMLUListElement>(null);
  const [isExpanded, setExpanded] = useState(false);
  const lines = useEntryLines(list, shown.map(({ key }) => key).join(), isExpanded);
  const hiddenCount = lines.filter((line) => line < 0).length;
  const open = isExpanded && hiddenCount > 0;
  return (
    <ul ref={list} className={open ? 'legend is-open' : 'legend'} aria-label={t('legend.region')}>
      <WorkloadMetrics words={words} />
      {shown.map((one, at) => (
        <li
          key={one.key}
          data-entry
          className={lines[at] === -1 && !open ? 'is-left-out' : ''}
          style={{ order: open ? 0 : lines[at] }}
        >
          <LegendIcon of={one.key} initial={one.of.legendInitials[one.key]} dots={dots} />
          <span>
            <GlossaryText text={getEntryLabel(one)} />
          </span>
        </li>
      ))}
      {hiddenCount > 0 && (
        <li className="legend__more">
          <button type="button" aria-expanded={open} onClick={() => setExpanded(!open)}>
            {open ? t('legend.fewer') : t('legend.more', { count: hiddenCount })}
          </button>
        </li>
      )}
    </ul>
  );
}

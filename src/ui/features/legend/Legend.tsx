/**
 * The legend below the cluster view: the workload's metrics, up to four symbols, and a button that
 * opens the full legend. Its height is fixed, so the cluster view never moves.
 */
import { CircleQuestionMark } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { legendTexts } from '../../../i18n/en/legend';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { LegendIcon, getLegendIconWidth } from '../../../render/LegendIcon';
import { estimateTextWidth } from '../../../drawing/fontMetrics';
import type { LegendEntry } from '../../../drawing/legend/buildLegend';
import { buildStageLegend, getLegendEntries } from '../../../drawing/legend/buildLegend';
import type { AvailableLegendSpace } from '../../../drawing/legend/legendLayout';
import { layoutLegendEntries } from '../../../drawing/legend/legendLayout';
import { formatLegendEntry, omitRepeatedMessage } from '../../../drawing/legend/legendText';
import type { StageScene, StageViewOptions } from '../../../drawing/types';
import { Button } from '../../components/Button';
import { getTextScale } from '../../lib/pageWidth';
import { useApp } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import type { LegendRow } from './fullLegendStore';
import { openFullLegend } from './fullLegendStore';
import { useLegendEntries } from './legendEntries';
import { useWorkloadMetrics } from './useWorkloadMetrics';
import { useLayoutFlag } from '../../lib/useLayoutFlag';

registerUiTranslations(legendTexts);

interface LegendProps {
  readonly scene: StageScene;
  /** Translates the algorithm's own texts. */
  readonly words: StageViewOptions['words'];
}

/** The gap between an icon and its text, plus a margin for rounding, in px. */
const ICON_GAP_PX = 6;

interface MeasuredSpace extends AvailableLegendSpace {
  readonly fontPx: number;
}

/**
 * Measures the space available for legend entries. The result does not depend on the entries
 * themselves.
 */
function useLegendSpace(list: RefObject<HTMLUListElement | null>): MeasuredSpace {
  const [space, setSpace] = useState<MeasuredSpace>({ width: 0, lines: 0, gap: 0, fontPx: 0 });
  useLayoutEffect(() => {
    const element = list.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => measure(element));
    const measure = ({ clientWidth, clientHeight }: HTMLElement): void => {
      const { columnGap, fontSize, lineHeight } = getComputedStyle(element);
      setSpace({
        width: clientWidth,
        lines: Math.floor((clientHeight + 1) / parseFloat(lineHeight)),
        gap: parseFloat(columnGap),
        fontPx: parseFloat(fontSize),
      });
    };
    measure(element);
    observer.observe(element);
    return () => observer.disconnect();
  }, [list]);
  return space;
}

export function Legend({ scene, words }: LegendProps): ReactNode {
  const { t } = useTranslation();
  const { algorithm } = useApp().session;
  const content = useMemo(() => buildStageLegend(scene), [scene]);
  const dots = scene.messages.some(({ form }) => form === 'dot');
  const toRow = ({ key, of }: LegendEntry, length: 'full' | 'short'): LegendRow => ({
    icon: { of: key, initial: of.legendInitials[key], dots },
    text: formatLegendEntry(key, of, algorithm, (id, values = {}) => t(id, values), words, length),
  });
  const rows = omitRepeatedMessage(useLegendEntries(content).map((entry) => toRow(entry, 'short')));
  const metrics = useWorkloadMetrics(words);
  const list = useRef<HTMLUListElement>(null);
  const space = useLegendSpace(list);
  const widths = [
    ...metrics.map((metric) => estimateTextWidth(metric.words, space.fontPx, true)),
    ...rows.map(
      ({ icon, text }) =>
        (getLegendIconWidth(icon.of, icon.initial) + ICON_GAP_PX) * getTextScale() +
        estimateTextWidth(text, space.fontPx),
    ),
  ];
  const fitting = new Set(layoutLegendEntries(widths, space).map(({ index }) => index));
  const shownMetrics = metrics.filter((_, at) => fitting.has(at));
  useLayoutFlag('metrics', shownMetrics.length > 0);
  return (
    <div className="legend">
      <ul ref={list} aria-label={t('legend.region')}>
        {shownMetrics.map(({ name, words: text, alarm }) => (
          <li key={name} className={alarm ? 'figures is-alarm' : 'figures'}>
            {text}
          </li>
        ))}
        {rows
          .filter((_, at) => fitting.has(metrics.length + at))
          .map(({ icon, text }) => (
            <li key={icon.of} data-entry>
              <LegendIcon {...icon} />
              <span>{text}</span>
            </li>
          ))}
      </ul>
      {/* The embedded view has no dialogs. */}
      {!pageStore.getState().isEmbedded && (
        <Button
          label={t('legend.title')}
          icon={CircleQuestionMark}
          onPress={() => openFullLegend(getLegendEntries(content).map((one) => toRow(one, 'full')))}
        />
      )}
    </div>
  );
}

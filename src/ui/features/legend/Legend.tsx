/**
 * The legend: up to four symbols, and a button that opens the full legend. It is a column above the
 * fault palette, or else a row below the cluster. Its size is fixed, so the cluster never moves.
 */
import { CircleQuestionMark } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LegendIcon, getLegendIconWidth } from '../../../render/LegendIcon';
import { estimateTextWidth } from '../../../drawing/fontMetrics';
import { buildStageLegend } from '../../../drawing/legend/buildLegend';
import type { AvailableLegendSpace } from '../../../drawing/legend/legendLayout';
import { layoutLegendEntries } from '../../../drawing/legend/legendLayout';
import { omitRepeatedMessage } from '../../../drawing/legend/legendText';
import type { StageScene, StageViewOptions } from '../../../drawing/types';
import { Button } from '../../components/Button';
import { getTextScale } from '../../lib/pageWidth';
import { useApp } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import { buildLegendRows } from './legendRows';
import { useLegendEntries } from './legendEntries';
import { useWorkloadMetrics } from './useWorkloadMetrics';

interface LegendProps {
  readonly scene: StageScene;
  /** Translates the algorithm's own texts. */
  readonly words: StageViewOptions['words'];
}

/** The gap between an icon and its text, plus a margin for rounding, in px. */
const ICON_GAP_PX = 6;

interface MeasuredSpace extends AvailableLegendSpace {
  readonly fontPx: number;
  /** In a column, each entry takes one of the list's lines, and its text wraps within it. */
  readonly isColumn: boolean;
}

/**
 * Measures the space available for legend entries. The result does not depend on the entries
 * themselves.
 */
function useLegendSpace(list: RefObject<HTMLUListElement | null>): MeasuredSpace {
  const [space, setSpace] = useState<MeasuredSpace>({
    width: 0,
    lines: 0,
    gap: 0,
    fontPx: 0,
    isColumn: false,
  });
  useLayoutEffect(() => {
    const element = list.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => measure(element));
    const measure = ({ clientWidth, clientHeight }: HTMLElement): void => {
      const { columnGap, flexDirection, fontSize, lineHeight } = getComputedStyle(element);
      setSpace({
        width: clientWidth,
        lines: Math.floor((clientHeight + 1) / parseFloat(lineHeight)),
        gap: parseFloat(columnGap),
        fontPx: parseFloat(fontSize),
        isColumn: flexDirection === 'column',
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
  const entries = useLegendEntries(content);
  const rows = omitRepeatedMessage(buildLegendRows(entries, scene, algorithm, words, 'short'));
  const list = useRef<HTMLUListElement>(null);
  const space = useLegendSpace(list);
  const widths = rows.map(({ icon, text }) =>
    space.isColumn
      ? space.width
      : (getLegendIconWidth(icon.of, icon.initial) + ICON_GAP_PX) * getTextScale() +
        estimateTextWidth(text, space.fontPx),
  );
  const fitting = new Set(layoutLegendEntries(widths, space).map(({ index }) => index));
  return (
    <div className="legend">
      <ul ref={list} aria-label={t('legend.region')}>
        {rows
          .filter((_, at) => fitting.has(at))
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
          aria-label={t('legend.title')}
          icon={CircleQuestionMark}
          onPress={() => pageStore.setState({ dialog: 'legend' })}
        >
          <span>{t('legend.region')}</span>
        </Button>
      )}
    </div>
  );
}

/** A presentation has no Overview, so the workload's metrics take the legend's place. */
export function WorkloadTotals(): ReactNode {
  return (
    <p className="legend">
      {useWorkloadMetrics().map(({ name, words, alarm }) => (
        <span key={name} className={alarm ? 'figures is-alarm' : 'figures'}>
          {words}
        </span>
      ))}
    </p>
  );
}

/**
 * The timeline: a space-time diagram with a lane for each node and a line for each message. React
 * renders the controls, and `TimelineController` draws the diagram in the frame loop.
 */
import type { ReactNode, RefObject } from 'react';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { getCssZoom } from '../../lib/cssZoom';
import { getPageWidthAdjustedForTextSize } from '../../lib/pageWidth';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { timelineTexts } from '../../../i18n/en/timeline';
import {
  TimelineResizeHandle,
  clampTimelineHeight,
  getDefaultTimelineHeight,
  getMaxTimelineHeight,
} from './TimelineResizeHandle';
import { TimelineController } from './timelineController';
import { TimelineStatusBar } from './TimelineStatusBar';
import { TimelineToolbar } from './TimelineToolbar';
import { TimelineEventList } from './TimelineEventList';
import { TimelinePlot } from './TimelinePlot';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import './timelineRangeBracket.css';
import './timeline.css';

registerUiTranslations(timelineTexts);

/** On narrower pages the panel and the timeline cannot both be open. */
const MIN_WIDTH_FOR_BOTH_PX = 640;
/**
 * When the timeline takes more than this fraction of the height, its filter dialog opens downward.
 */
const TALL_FRACTION = 0.6;
/** The cluster view is hidden if the timeline leaves it less than this height. */
const MIN_STAGE_HEIGHT_PX = 130;

export function Timeline(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const region = useRef<HTMLElement>(null);
  const [driver] = useState(() => new TimelineController(app));
  const { height, most: maxHeight, zoom } = useHeight(region);
  const list = useStore(app.stores.timeline, (state) => state.list);
  useExclusiveWithPanel();
  useLayoutFlag('full-timeline', (maxHeight - height) * zoom < MIN_STAGE_HEIGHT_PX);
  return (
    <section
      ref={region}
      id="timeline"
      className="timeline"
      aria-label={t('timeline.region')}
      style={{ height }}
      data-tall={height > TALL_FRACTION * maxHeight}
    >
      <h2 className="visually-hidden">{t('timeline.title')}</h2>
      <TimelineResizeHandle region={region} height={height} maxHeight={maxHeight} />
      <TimelineToolbar driver={driver}>
        <TimelineStatusBar driver={driver} />
      </TimelineToolbar>
      <div className="timeline__body">
        <TimelinePlot driver={driver} />
        {list && <TimelineEventList driver={driver} />}
      </div>
    </section>
  );
}

/** Returns the timeline's height, clamped to the available space. */
function useHeight(region: RefObject<HTMLElement | null>): {
  readonly height: number;
  readonly most: number;
  readonly zoom: number;
} {
  const { session, stores } = useApp();
  // The number of nodes changes only when another run is opened.
  const lanes = useStore(stores.player, () => session.world.ids.length);
  const wanted = useStore(stores.timeline, (state) => state.heightPx);
  const [maxHeight, setMaxHeight] = useState(480);
  const [zoom, setZoom] = useState(1);
  useLayoutEffect(() => {
    const container = region.current?.parentElement;
    if (!container) return;
    const measure = (): void => {
      setMaxHeight(getMaxTimelineHeight(region.current));
      setZoom(getCssZoom(region.current));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(container);
    measure();
    return () => observer.disconnect();
  }, [region]);
  const height = wanted ?? getDefaultTimelineHeight(maxHeight, zoom, lanes);
  return { height: clampTimelineHeight(height, maxHeight), most: maxHeight, zoom };
}

/** On phones, opening the panel closes the timeline, and vice versa. */
function useExclusiveWithPanel(): void {
  const { stores } = useApp();
  useEffect(() => {
    const isNarrow = (): boolean => getPageWidthAdjustedForTextSize() < MIN_WIDTH_FOR_BOTH_PX;
    if (isNarrow() && stores.view.getState().panel !== null) stores.view.setState({ panel: null });
    return stores.view.subscribe(({ panel, timeline }) => {
      if (isNarrow() && panel !== null && timeline) stores.view.setState({ timeline: false });
    });
  }, [stores]);
}

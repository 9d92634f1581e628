/**
 * The timeline: a space-time diagram with a lane for each node and a line for each message. React
 * renders the controls, and `TimelineController` draws the diagram in the frame loop.
 */
import type { ReactNode, RefObject } from 'react';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { getCssZoom } from '../../lib/cssZoom';
import { pageWidth } from '../../lib/pageWidth';
import { addPageTexts } from '../../../i18n/words';
import { timelineTexts } from '../../../i18n/en/timeline';
import { Divider, heightPx, mostPx } from './Divider';
import { TimelineDriver } from './driver';
import { LaneFacts } from './TimelineFacts';
import { TimelineHead } from './TimelineHead';
import { TimelineList } from './TimelineList';
import { TimelinePlot } from './TimelinePlot';
import './bracket.css';
import './timeline.css';

addPageTexts(timelineTexts);

/** On narrower pages the panel and the timeline cannot both be open. */
const BOTH_FROM_PX = 640;
/**
 * When the timeline takes more than this fraction of the height, its filter dialog opens downward.
 */
const TALL_SHARE = 0.6;
/** The stage is hidden if it would be shorter than this. */
const LEAST_STAGE_PX = 130;

export function Timeline(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const region = useRef<HTMLElement>(null);
  const [driver] = useState(() => new TimelineDriver(app));
  const { height, most, zoom } = useHeight(region);
  const list = useStore(app.stores.timeline, (state) => state.list);
  useOneSheet();
  return (
    <section
      ref={region}
      id="timeline"
      className="timeline"
      aria-label={t('timeline.region')}
      style={{ height }}
      data-tall={height > TALL_SHARE * most}
      data-full={(most - height) * zoom < LEAST_STAGE_PX}
    >
      <h2 className="visually-hidden">{t('timeline.title')}</h2>
      <Divider region={region} height={height} most={most} />
      <TimelineHead driver={driver}>
        <LaneFacts driver={driver} />
      </TimelineHead>
      <div className="timeline__body">
        <TimelinePlot driver={driver} />
        {list && <TimelineList driver={driver} />}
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
  const { stores } = useApp();
  const wanted = useStore(stores.timeline, (state) => state.heightPx);
  const [most, setMost] = useState(480);
  const [zoom, setZoom] = useState(1);
  useLayoutEffect(() => {
    const room = region.current?.parentElement;
    if (!room) return;
    const measure = (): void => {
      setMost(mostPx(region.current));
      setZoom(getCssZoom(region.current));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(room);
    measure();
    return () => observer.disconnect();
  }, [region]);
  return { height: heightPx(wanted, most, zoom), most, zoom };
}

/** On phones, opening the panel closes the timeline, and vice versa. */
function useOneSheet(): void {
  const { stores } = useApp();
  useEffect(() => {
    const isNarrow = (): boolean => pageWidth() < BOTH_FROM_PX;
    if (isNarrow() && stores.view.getState().panel !== null) stores.view.setState({ panel: null });
    return stores.view.subscribe(({ panel, timeline }) => {
      if (isNarrow() && panel !== null && timeline) stores.view.setState({ timeline: false });
    });
  }, [stores]);
}

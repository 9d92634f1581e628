/**
 * A virtualized list of the events in the timeline's visible range. Clicking an event seeks to it.
 */
import { useVirtualizer } from '@tanstack/react-virtual';
import type { ReactNode } from 'react';
import { useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { selectTimelineEvent, getEventTimelineLane } from './timelineActions';
import type { TimelineController } from './timelineController';
import { describeTimelineEvent, useTimelineTextContext } from './timelineDescriptions';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import '../../components/listRow.css';

const ROW_HEIGHT_PX = 40;
/** With more events than this in range, the message filter is not applied. */
const MAX_FILTERED_EVENTS = 50_000;

/** Returns the events in the visible range, excluding hidden message kinds. */
function useVisibleEvents(
  driver: TimelineController,
): ArrayLike<number> & { readonly length: number } {
  const { session, stores } = useApp();
  const fromUs = useStore(stores.timeline, (state) => state.fromUs);
  const spanUs = useStore(stores.timeline, (state) => state.spanUs);
  const hidden = useStore(stores.timeline, (state) => state.hidden);
  const tick = useSessionTick();
  return useMemo(() => {
    void tick;
    const { trace } = session;
    const { index, kinds } = driver;
    const first = trace.countAt(fromUs - 1);
    const last = Math.min(index.events, trace.countAt(fromUs + spanUs));
    const found: number[] = [];
    const isFiltered = hidden.size > 0 && last - first <= MAX_FILTERED_EVENTS;
    for (let event = first; event < last; event++) {
      const sent = isFiltered ? trace.messageOf(event) : -1;
      const type = sent < 0 ? '' : (index.types[index.type[sent] as number] as string);
      if (sent < 0 || kinds.isVisible(sent, type)) found.push(event);
    }
    return found;
  }, [session, driver, fromUs, spanUs, hidden, tick]);
}

export function TimelineEventList({ driver }: { readonly driver: TimelineController }): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const app = useApp();
  const { session } = app;
  const scroller = useRef<HTMLDivElement>(null);
  const chosen = useStore(app.stores.timeline, (state) => state.event?.event ?? -1);
  const events = useVisibleEvents(driver);
  const virtual = useVirtualizer({
    count: events.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_HEIGHT_PX,
    overscan: 8,
  });
  const context = useTimelineTextContext(driver.kinds);
  if (events.length === 0) return <p className="timeline__list">{t('timeline.listNone')}</p>;
  return (
    <div ref={scroller} className="timeline__list" data-scrolls>
      <ol style={{ height: virtual.getTotalSize() }} aria-label={t('timeline.listOf')}>
        {virtual.getVirtualItems().map(({ index, start }) => {
          const event = events[index] as number;
          return (
            <li key={event} style={{ transform: `translateY(${start}px)` }}>
              <button
                type="button"
                className="list-row timeline__event"
                {...(event === chosen && { 'aria-current': 'true' as const })}
                onClick={() =>
                  selectTimelineEvent(app, driver, event, getEventTimelineLane(driver, event) ?? 0)
                }
              >
                <span className="mono">{times.instant(session.trace.timeUs(event))}</span>
                <span>{describeTimelineEvent(context, event)}</span>
              </button>
            </li>
          );
        })}
      </ol>
    </div>
  );
}

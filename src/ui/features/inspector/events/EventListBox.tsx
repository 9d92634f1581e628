/**
 * The event list box, with its own cursor. Arrow, Home, End and Page keys move the cursor, Enter or
 * a click seeks to the event, and a button scrolls back to the playhead.
 */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { formatNumber } from '../../../../i18n/formatNumber';
import type { EventFilter } from './filteredEventList';
import type { FilteredEvents } from './useEventList';
import { useEventList } from './useEventList';
import { useListCursor } from './useListCursor';
import type { PositionedRow } from './useVirtualRows';
import { useTimeFormatter } from '../../../../i18n/initTranslations';
import '../../../components/listRow.css';

/** Must match the row height in the style sheet. */
const ROW_HEIGHT_REM = 2;

function getRowHeightPx(): number {
  return ROW_HEIGHT_REM * parseFloat(getComputedStyle(document.documentElement).fontSize);
}

export function EventListBox({ filter }: { readonly filter: EventFilter }): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  const filtered = useEventList(filter);
  const { list } = filtered;
  const current = list.lineOf(session.playhead.event);
  const [linePx] = useState(getRowHeightPx);
  const cursor = useListCursor(list, linePx, current, (line) => {
    controls.seekEvent(list.at(line) + 1);
  });
  const { activeRow, lines, isFollowing } = cursor;
  const isEmpty = list.count === 0;
  return (
    <>
      <div className="row row--spread note events__counts">
        <EventCounts filtered={filtered} />
        {!isFollowing && current >= 0 && (
          <Button onPress={cursor.follow}>{t('events.back')}</Button>
        )}
      </div>
      {isEmpty && filtered.done && <p className="muted events__none">{t('events.none')}</p>}
      <div
        ref={cursor.scroller}
        className="events__lines"
        role="listbox"
        tabIndex={0}
        aria-label={t('panel.events')}
        {...(lines.placed.some(({ line }) => line === activeRow) && {
          'aria-activedescendant': `event-${activeRow}`,
        })}
        data-scrolls
        onScroll={cursor.onScroll}
        onKeyDown={cursor.onKeyDown}
      >
        <div className="events__sheet" role="presentation" style={{ height: lines.heightPx }}>
          {lines.placed.map((placed) => (
            <EventRow
              key={placed.line}
              filtered={filtered}
              placed={placed}
              isActive={placed.line === activeRow}
              isCurrent={placed.line === current}
              onSelect={cursor.choose}
            />
          ))}
        </div>
      </div>
    </>
  );
}

function EventCounts({ filtered }: { readonly filtered: FilteredEvents }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const { list, done } = filtered;
  const format = (value: number): string => formatNumber(value, 0, i18n.language);
  const shown = format(list.count);
  const all = format(session.trace.length);
  if (!done) return <p>{t('events.looking', { shown, all, looked: format(list.scannedCount) })}</p>;
  const isUnfiltered = list.count === session.trace.length;
  return <p>{isUnfiltered ? t('events.count', { all }) : t('events.counts', { shown, all })}</p>;
}

interface EventRowProps {
  readonly filtered: FilteredEvents;
  readonly placed: PositionedRow;
  readonly isActive: boolean;
  /** True for the last row at or before the playhead. */
  readonly isCurrent: boolean;
  readonly onSelect: (line: number) => void;
}

function EventRow(props: EventRowProps): ReactNode {
  const { filtered, placed, isActive, isCurrent, onSelect } = props;
  const times = useTimeFormatter();
  const { session } = useApp();
  const { list, words, done } = filtered;
  const { line, topPx } = placed;
  const { trace, playhead } = session;
  const event = list.at(line);
  const isNow = event === playhead.event - 1;
  return (
    <div
      id={`event-${line}`}
      role="option"
      className={`list-row event event--${trace.kind(event)}`}
      aria-selected={isActive}
      aria-setsize={done ? list.count : -1}
      aria-posinset={line + 1}
      {...(isNow && { 'aria-current': 'true' as const })}
      {...(isCurrent && !isNow && { 'data-before-now': '' })}
      {...(event >= playhead.event && { 'data-ahead': '' })}
      style={{ transform: `translateY(${topPx}px)` }}
      onClick={() => onSelect(line)}
    >
      <span className="note event__when">{times.instant(trace.timeUs(event))}</span>
      <span className="event__what">{words.getLabel(event)}</span>
    </div>
  );
}

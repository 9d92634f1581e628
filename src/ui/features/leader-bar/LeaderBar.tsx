/**
 * The leader bar shows the cluster's status up to the playhead and doubles as the scrubber. React
 * draws the content, and the frame loop moves the playhead.
 */
import type { ReactNode } from 'react';
import { useEffect, useId, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { LeaderBarPatterns } from '../../../render/leader-bar/LeaderBarPatterns';
import {
  LeaderBarTimeAxis,
  LeaderBarTrack,
  COMPACT_LEADER_BAR_ROWS,
  LeaderBarEventMarkers,
  LeaderBarBody,
  TALL_LEADER_BAR_ROWS,
} from '../../../render/leader-bar/LeaderBarBody';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { buildLeaderBarLayout } from '../../../drawing/leader-bar/leaderBarLayout';
import { useApp, useSessionTick, useGuide } from '../../state/context/appContext';
import { getShownStatus } from '../../state/context/shownStatus';
import { formatStatus } from '../../lib/labels/formatStatus';
import { isSmallPage } from '../../lib/pageWidth';
import { TruthNote } from '../notices/TruthNote';
import { LoopMarkers } from './LoopMarkers';
import { TimeSlider } from './TimeSlider';
import {
  useBarChangeKey,
  useElementWidth,
  useLeaderBarFormatters,
  usePlayheadRefs,
  useVisibleTimeSpan,
} from './leaderBarHooks';

/** Below this width the bar uses its compact layout, because phones are short of vertical space. */
const getCompactBreakpointPx = (isMeasured: boolean): number =>
  isMeasured && !isSmallPage() ? 300 : 400;

export function LeaderBar({ isPresented = false }: { readonly isPresented?: boolean }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, frames } = app;
  const root = useRef<HTMLDivElement>(null);
  const widthPx = useElementWidth(root);
  const spanUs = useVisibleTimeSpan();
  // Fall back to the window width, so that the height does not change when the bar is first
  // measured.
  const rows =
    isPresented || (widthPx || window.innerWidth) < getCompactBreakpointPx(widthPx > 0)
      ? COMPACT_LEADER_BAR_ROWS
      : TALL_LEADER_BAR_ROWS;
  const runs = useMemo(() => [session], [session]);
  const changeKey = useBarChangeKey(runs, spanUs, widthPx);
  const shownEvents = useGuide(({ countShownEvents }) => countShownEvents)(session);
  // In a guide's view of one node, only the time axis remains.
  const seenBy = useGuide((guide) => guide.seenBy);
  const tellsAll = !seenBy;
  // The number of markers changes less often than the playhead, so the picture is reused.
  const markerCount =
    shownEvents === Infinity
      ? Infinity
      : getKeyEvents(session).all.findLastIndex(({ event }) => event < shownEvents) + 1;
  const picture = useMemo(() => {
    void changeKey;
    return buildLeaderBarLayout(session, spanUs, widthPx, markerCount);
  }, [session, changeKey, spanUs, widthPx, markerCount]);
  const { shown, head } = usePlayheadRefs(runs, spanUs, widthPx);
  const shownId = useId();
  const words = useLeaderBarFormatters();
  const drawn = { picture, rows, words };
  const body = useMemo(
    () => <LeaderBarBody {...{ picture, rows, words }} />,
    [picture, rows, words],
  );
  useSessionTick();
  useEffect(() => frames.invalidate(), [frames, picture]);

  return (
    <TimeSlider
      {...{ root, spanUs, widthPx }}
      marks={tellsAll ? picture.marks : []}
      status={
        tellsAll
          ? formatStatus(t, session, getShownStatus(app))
          : t('stage.seenBy', { node: seenBy })
      }
    >
      <svg width={widthPx} height={rows.height} aria-hidden="true" focusable="false">
        <LeaderBarPatterns />
        <clipPath id={shownId}>
          <rect ref={shown} x={0} y={0} width={0} height={rows.height} />
        </clipPath>
        <LeaderBarTrack rows={rows} width={widthPx} />
        <g clipPath={`url(#${shownId})`}>{tellsAll && body}</g>
        {tellsAll && <LeaderBarEventMarkers {...drawn} atUs={session.playhead.us} />}
        {!rows.isCompact && <LeaderBarTimeAxis ticks={picture.ticks} y={rows.axis} words={words} />}
        <LoopMarkers
          {...{ spanUs, widthPx }}
          top={rows.band - 4}
          bottom={rows.axis - 12}
          labelY={rows.axis - 4}
        />
        <g ref={head} className="strip__head">
          <line x1={0} x2={0} y1={rows.band - 2} y2={rows.band + rows.bandHeight + 1} />
        </g>
      </svg>
      {tellsAll && <TruthNote />}
    </TimeSlider>
  );
}

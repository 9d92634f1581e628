/**
 * The leader bar shows who leads over the whole run and doubles as the scrubber. React draws the
 * static content, and the frame loop moves the playhead, the dimmed future and the end of the
 * computed range.
 */
import type { ReactNode } from 'react';
import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { isSplitBrain } from '../../../narration/leaderConflictCaptions';
import { LeaderBarPatterns } from '../../../render/leader-bar/LeaderBarPatterns';
import type { LeaderBarFormatters } from '../../../render/leader-bar/LeaderBarBody';
import {
  LeaderBarTimeAxis,
  LeaderBarTrack,
  SelfDeclaredLeaderLabels,
  COMPACT_LEADER_BAR_ROWS,
  LeaderBarEventMarkers,
  LeaderBarBody,
  LeaderBarBandLabels,
  TALL_LEADER_BAR_ROWS,
} from '../../../render/leader-bar/LeaderBarBody';
import { getRunMetricsEndUs } from '../../../session/runEndReasonAndTime';
import { useApp, useSessionTick } from '../../state/context/appContext';
import {
  formatLeaderBarAxisTick,
  formatTime,
  formatNumber,
} from '../../../i18n/formatNumbersAndTimes';
import { isSmallPage } from '../../lib/pageWidth';
import { usePhraseFormatter } from '../../lib/translateCaptions';
import { LoopMarkers } from './LoopMarkers';
import type { ScrubState } from './useScrubbing';
import { useScrubbing } from './useScrubbing';
import {
  usePlayheadRefs,
  useVisibleTimeSpan,
  useLeaderBarLayout,
  useElementWidth,
} from './leaderBarHooks';
import { formatPhrase } from '../../../narration/phraseFormat';

/** Below this width the bar uses its compact layout, because phones are short of vertical space. */
const getCompactBreakpointPx = (isMeasured: boolean): number =>
  isMeasured && !isSmallPage() ? 300 : 400;

function useLeaderBarFormatters(): LeaderBarFormatters {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  const { language } = i18n;
  return {
    t: (key, values = {}) => t(key, values),
    say,
    instant: (us) => formatTime(us, language),
    axis: (us, lastUs) => formatLeaderBarAxisTick(us, lastUs, language),
  };
}

export function LeaderBar(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, frames, controls } = useApp();
  const root = useRef<HTMLDivElement>(null);
  const widthPx = useElementWidth(root);
  const spanUs = useVisibleTimeSpan();
  // Fall back to the window width, so that the height does not change when the bar is first
  // measured.
  const rows =
    (widthPx || window.innerWidth) < getCompactBreakpointPx(widthPx > 0)
      ? COMPACT_LEADER_BAR_ROWS
      : TALL_LEADER_BAR_ROWS;
  const picture = useLeaderBarLayout(spanUs, widthPx);
  const { known, pale, head } = usePlayheadRefs(spanUs, widthPx);
  const knownId = useId();
  const scrub = useScrubbing(root, spanUs, widthPx, picture.marks);
  useSessionTick();

  const atUs = session.playhead.us;
  const x = (us: number): number => (Math.min(us, spanUs) / spanUs) * widthPx;
  const bandBottom = rows.band + rows.bandHeight + 1;
  const leaderDescription = useLeaderDescription();
  const drawn = { picture, rows, words: useLeaderBarFormatters() };
  useEffect(() => frames.invalidate(), [frames, picture]);

  return (
    <div
      ref={root}
      className="strip"
      role="slider"
      tabIndex={0}
      aria-label={t('strip.label')}
      aria-orientation="horizontal"
      aria-valuemin={0}
      aria-valuemax={Math.round(spanUs / 1000)}
      aria-valuenow={Math.round(atUs / 1000)}
      aria-valuetext={t('strip.value', {
        time: formatTime(atUs, i18n.language),
        who: leaderDescription,
      })}
      onKeyDown={(event) => {
        const targetUs = getSeekTargetForKey(event.key, atUs, spanUs);
        if (targetUs === null && event.key !== 'End') return;
        event.preventDefault();
        if (targetUs === null) controls.toEnd();
        else controls.seekUs(targetUs);
      }}
      // Scrubbing with the mouse must not take focus, so that global shortcuts keep working.
      onMouseDown={(event) => event.preventDefault()}
      {...scrub.handlers}
    >
      <svg width={widthPx} height={rows.height} aria-hidden="true" focusable="false">
        <LeaderBarPatterns />
        <clipPath id={knownId}>
          <rect ref={known} x={0} y={0} width={0} height={rows.height} />
        </clipPath>
        <LeaderBarTrack rows={rows} width={widthPx} />
        <g clipPath={`url(#${knownId})`}>
          <LeaderBarBody {...drawn} countedUs={getRunMetricsEndUs(session)} />
        </g>
        <rect ref={pale} className="strip__pale" y={0} height={bandBottom} width={0} />
        <g clipPath={`url(#${knownId})`}>
          <LeaderBarBandLabels {...drawn} atUs={atUs} />
        </g>
        <LeaderBarEventMarkers {...drawn} atUs={atUs} />
        {!rows.isCompact && <LeaderBarTimeAxis {...drawn} />}
        <SelfDeclaredLeaderLabels {...drawn} knownX={x(session.frontier.us)} headX={x(atUs)} />
        <LoopMarkers
          {...{ spanUs, widthPx }}
          top={rows.band - 4}
          bottom={rows.axis - 12}
          labelY={rows.axis - 4}
        />
        <g ref={head} className="strip__head">
          <line x1={0} x2={0} y1={rows.band - 2} y2={bandBottom} />
        </g>
      </svg>
      <ScrubPrecisionHint now={scrub.now} />
    </div>
  );
}

/** Tells touch users that sliding up scrubs more precisely, and shows the current precision. */
function ScrubPrecisionHint({ now }: { readonly now: ScrubState }): ReactNode {
  const { t, i18n } = useTranslation();
  if (!now.isTouch && now.sensitivity === 1) return null;
  const share = formatNumber(1 / now.sensitivity, 1, i18n.language);
  return (
    <span className="strip__finer">
      {now.sensitivity === 1 ? t('strip.rise') : t('strip.finer', { share })}
    </span>
  );
}

/** Describes the leaders at the playhead, for screen readers. */
function useLeaderDescription(): string {
  const { t } = useTranslation();
  const { session } = useApp();
  const { leaderships } = session.world;
  const nodes = leaderships.map(({ node }) => node).join(', ');
  if (isSplitBrain(session, leaderships))
    return formatPhrase({ key: 'strip.lead', values: { nodes } }, t);
  const [node, ...old] = leaderships
    .toSorted((a, b) => b.attempt - a.attempt)
    .map((leadership) => leadership.node);
  if (node === undefined) return t('strip.nobody');
  return formatPhrase(
    {
      key: old.length === 0 ? 'strip.leads' : 'strip.leadsOver',
      values: { node, old: old.join(', ') },
    },
    t,
  );
}

/**
 * Returns the time that a slider key seeks to, or null for other keys. Steps are fractions of the
 * visible span.
 */
function getSeekTargetForKey(key: string, atUs: number, spanUs: number): number | null {
  const step = spanUs / 200;
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return Math.max(0, atUs - step);
    case 'ArrowRight':
    case 'ArrowUp':
      return atUs + step;
    case 'PageDown':
      return Math.max(0, atUs - 10 * step);
    case 'PageUp':
      return atUs + 10 * step;
    case 'Home':
      return 0;
    default:
      return null;
  }
}

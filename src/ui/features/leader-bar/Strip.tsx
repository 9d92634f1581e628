/**
 * The leader bar shows who leads over the whole run and doubles as the scrubber. React draws the
 * static content, and the frame loop moves the playhead, the dimmed future and the end of the
 * computed range.
 */
import { CircleQuestionMark } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { canBothLead } from '../../../narration/rivals';
import { useStore } from 'zustand';
import { Patterns } from '../../../render/leader-bar/Patterns';
import type { StripWords } from '../../../render/leader-bar/StripBody';
import { Axis, Believers, LOW, Marks, StripBody, TALL } from '../../../render/leader-bar/StripBody';
import { countedUsOf } from '../../../session/runEnd';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { axis, instant, number } from '../../../i18n/format';
import { useWords } from '../../lib/story';
import { LoopMarks } from './LoopMarks';
import { showTimeSheet } from '../../state/stores/timeStore';
import type { Scrubbing } from './useScrubbing';
import { useScrubbing } from './useScrubbing';
import { useHead, useSpan, useStripPicture, useWidth } from './useStrip';

/** Below this width the bar uses its compact layout, because phones are short of vertical space. */
const LOW_BELOW_PX = 600;

/** The scrubber, followed by the button that opens its legend. */
export function Strip(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const isOpen = useStore(stores.time, (state) => state.sheet === 'key');
  return (
    <div className="strip-row">
      <Scrubber />
      <Press
        className="strip-row__key"
        label={t('strip.key')}
        icon={CircleQuestionMark}
        iconSize={18}
        expanded={isOpen}
        onPress={() => showTimeSheet(stores.time, 'key')}
      />
    </div>
  );
}

function useStripWords(): StripWords {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const say = useWords(session.algorithm);
  const { language } = i18n;
  return {
    t: (key, values = {}) => t(key, values),
    say,
    instant: (us) => instant(us, language),
    axis: (us) => axis(us, language),
  };
}

/** The leader bar without its legend button. */
export function Scrubber(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, frames, controls } = useApp();
  const root = useRef<HTMLDivElement>(null);
  const widthPx = useWidth(root);
  const spanUs = useSpan();
  // Fall back to the window width, so that the height does not change when the bar is first
  // measured.
  const rows = (widthPx || window.innerWidth) < LOW_BELOW_PX ? LOW : TALL;
  const picture = useStripPicture(spanUs, widthPx);
  const { known, pale, head } = useHead(spanUs, widthPx);
  const knownId = useId();
  const scrub = useScrubbing(root, spanUs, widthPx, picture.marks);
  useTick();

  const atUs = session.playhead.us;
  const x = (us: number): number => (Math.min(us, spanUs) / spanUs) * widthPx;
  const who = useReigning();
  const drawn = { picture, rows, words: useStripWords() };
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
      aria-valuetext={t('strip.value', { time: instant(atUs, i18n.language), who })}
      onKeyDown={(event) => {
        const goal = keyGoal(event.key, atUs, spanUs);
        if (goal === null && event.key !== 'End') return;
        event.preventDefault();
        if (goal === null) controls.toEnd();
        else controls.seekUs(goal);
      }}
      // Scrubbing with the mouse must not take focus, so that global shortcuts keep working.
      onMouseDown={(event) => event.preventDefault()}
      {...scrub.handlers}
    >
      <svg width={widthPx} height={rows.height} aria-hidden="true" focusable="false">
        <Patterns />
        <clipPath id={knownId}>
          <rect ref={known} x={0} y={0} width={0} height={rows.height} />
        </clipPath>
        <line
          className="strip__base"
          x1={0}
          x2={widthPx}
          y1={rows.band + rows.bandHeight - 0.5}
          y2={rows.band + rows.bandHeight - 0.5}
        />
        <g clipPath={`url(#${knownId})`}>
          <StripBody {...drawn} atUs={atUs} countedUs={countedUsOf(session)} />
        </g>
        <Marks {...drawn} />
        <rect ref={pale} className="strip__pale" y={0} height={rows.marks + 8} width={0} />
        <Axis {...drawn} />
        <Believers {...drawn} knownX={x(session.frontier.us)} headX={x(atUs)} />
        <LoopMarks
          {...{ spanUs, widthPx }}
          top={rows.band - 4}
          bottom={rows.axis - 12}
          letters={rows.axis - 4}
        />
        <g ref={head} className="strip__head">
          <line x1={0} x2={0} y1={3} y2={rows.marks + 8} />
          <circle cx={0} cy={4} r={4} />
        </g>
      </svg>
      <Finer now={scrub.now} />
    </div>
  );
}

/** Tells touch users that sliding up scrubs more precisely, and shows the current precision. */
function Finer({ now }: { readonly now: Scrubbing }): ReactNode {
  const { t, i18n } = useTranslation();
  if (!now.finger && now.share === 1) return null;
  const share = number(1 / now.share, 1, i18n.language);
  return (
    <span className="strip__finer">
      {now.share === 1 ? t('strip.rise') : t('strip.finer', { share })}
    </span>
  );
}

/** Describes the leaders at the playhead, for screen readers. */
function useReigning(): string {
  const { t } = useTranslation();
  const { session } = useApp();
  const { seats } = session.world;
  const nodes = seats.map(({ node }) => node).join(', ');
  if (canBothLead(session, seats)) return t('strip.lead', { nodes });
  const [node, ...old] = seats.toSorted((a, b) => b.attempt - a.attempt).map((seat) => seat.node);
  if (node === undefined) return t('strip.nobody');
  return t(old.length === 0 ? 'strip.leads' : 'strip.leadsOver', { node, old: old.join(', ') });
}

/**
 * Returns the time that a slider key seeks to, or null for other keys. Steps are fractions of the
 * visible span.
 */
function keyGoal(key: string, atUs: number, spanUs: number): number | null {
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

/** Hooks for the leader bar's width, time span, layout and animated elements. */
import type { RefObject } from 'react';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { useThrowToBoundary } from '../../components/ErrorBoundary';
import { isSplitBrain } from '../../../narration/leaderConflictCaptions';
import { CachedSvgElement, roundToTenth } from '../../../render/cachedSvgElements';
import { getKeyEventMarkers } from '../../../scene/leader-bar/keyEventMarkers';
import {
  getLeaderBarSpanUs,
  buildLeaderBarLayout,
} from '../../../scene/leader-bar/leaderBarLayout';
import type { LeaderBarLayout } from '../../../scene/leader-bar/leaderBarTypes';
import { hasRounds } from '../../../narration/rounds';
import type { RunView } from '../../../session/types';

/**
 * A leader bar segment this wide fits any label. Narrower segments are checked again each time they
 * grow by `LABEL_CHECK_STEP_PX`.
 */
const MAX_LABEL_PX = 112;
const LABEL_CHECK_STEP_PX = 16;

/**
 * Tracks an element's width in px. Returns 0 until the element has been laid out, because measuring
 * earlier would force a full page layout and a second commit before the first frame.
 */
export function useElementWidth(element: RefObject<HTMLElement | null>): number {
  const [widthPx, setWidthPx] = useState(0);
  useLayoutEffect(() => {
    if (element.current === null) return;
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) setWidthPx(Math.round(entry.contentRect.width));
    });
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return widthPx;
}

/**
 * Returns the time span that the leader bar shows. It doubles when the run outgrows it, and shrinks
 * only when another run is opened.
 */
export function useVisibleTimeSpan(): number {
  const { session, frames, stores } = useApp();
  const fail = useThrowToBoundary();
  const opened = useStore(stores.player, (state) => state.opened);
  useLayoutEffect(() => {
    const updateSpan = (): void => {
      const now = stores.span.getState();
      const us = getLeaderBarSpanUs(session.frontier.us, hasRounds(session));
      if (now.opened !== opened || us > now.us) stores.span.setState({ opened, us });
    };
    updateSpan();
    return frames.on('after', updateSpan, fail);
  }, [session, frames, stores, opened, fail]);
  return useStore(stores.span, ({ us }) => us);
}

/**
 * If the run has emitted more records than this, the layout is slow to compute, so it is updated at
 * most once per `THROTTLE_MS`.
 */
const THROTTLE_FACT_COUNT = 2000;
const THROTTLE_MS = 250;

/** An exercise ends as its leader is established. Nothing changes after that, so its answer fills the rest of the bar. */
function getKnownUs(run: RunView, spanUs: number): number {
  const isSettled = hasRounds(run) && run.ended?.reason === 'quiet';
  return isSettled && run.playhead.event >= run.frontier.event ? spanUs : run.frontier.us;
}

/** Recomputes the layout only when the run produces something new to show. */
export function useLeaderBarLayout(spanUs: number, widthPx: number): LeaderBarLayout {
  const { session, frames } = useApp();
  const fail = useThrowToBoundary();
  const [changeKey, setChangeKey] = useState('');
  useEffect(() => {
    let lastKey = '';
    let lastUpdateMs = -Infinity;
    return frames.on(
      'after',
      ({ wallMs }) => {
        const { revision, facts, leadershipPeriods, elections, ended } = session;
        // A label appears once the bar segment for a leader, or for a period without one, is wide
        // enough to hold it.
        const last = leadershipPeriods[leadershipPeriods.length - 1];
        const sinceUs = last?.toUs ?? last?.fromUs ?? 0;
        const visiblePx = Math.min(
          MAX_LABEL_PX,
          ((getKnownUs(session, spanUs) - sinceUs) / spanUs) * widthPx,
        );
        const widthStep = Math.floor(visiblePx / LABEL_CHECK_STEP_PX);
        const now = [
          revision,
          facts.length,
          leadershipPeriods.length,
          elections.length,
          ended?.us,
          widthStep,
        ].join();
        if (now === lastKey) return false;
        // Request another frame, which will apply the throttled update.
        if (facts.length > THROTTLE_FACT_COUNT && wallMs - lastUpdateMs < THROTTLE_MS) return true;
        lastKey = now;
        lastUpdateMs = wallMs;
        setChangeKey(now);
        return false;
      },
      fail,
    );
  }, [session, frames, spanUs, widthPx, fail]);
  return useMemo(() => {
    // `changeKey` only signals that the run has new data. The data itself is read from the session.
    void changeKey;
    return buildLeaderBarLayout({
      leadershipPeriods: session.leadershipPeriods,
      selfBeliefs: session.selfBeliefs,
      canBothLead: (leadershipPeriods) => isSplitBrain(session, leadershipPeriods),
      moments: getKeyEventMarkers(session),
      spanUs,
      frontierUs: getKnownUs(session, spanUs),
      widthPx,
      hasRounds: hasRounds(session),
      nodes: session.world.candidates,
    });
  }, [session, changeKey, spanUs, widthPx]);
}

/** Returns refs for the three SVG elements that the frame loop moves directly. */
export function usePlayheadRefs(spanUs: number, widthPx: number) {
  const { session, frames } = useApp();
  const fail = useThrowToBoundary();
  const known = useRef<SVGRectElement>(null);
  const pale = useRef<SVGRectElement>(null);
  const head = useRef<SVGGElement>(null);
  useEffect(() => {
    const [knownRect, paleRect, headGroup] = [known, pale, head].map(
      ({ current }) => current && new CachedSvgElement(current),
    );
    return frames.on(
      'picture',
      () => {
        const scale = widthPx / spanUs;
        const at = Math.min(widthPx, session.playhead.us * scale);
        const end = Math.min(widthPx, getKnownUs(session, spanUs) * scale);
        knownRect?.set('width', end);
        paleRect?.set('x', at).set('width', widthPx - at);
        headGroup?.set('transform', `translate(${roundToTenth(at)} 0)`);
      },
      fail,
    );
  }, [session, frames, spanUs, widthPx, fail]);
  return { known, pale, head };
}

/** Numbers the steps of an explanation in the timeline, and zooms to them. */
import type { FoundViolation } from '../../../fuzz/search/types';
import type { NumberedStep } from '../../../scene/timeline/numberedSteps';
import { getTextScale, isSmallPage } from '../../lib/pageWidth';
import type { App } from '../../state/context/appContext';
import { requestTimelineWindow } from '../../state/stores/timeNavigationStore';

/** On shorter pages the timeline would leave too little room for the cluster view. */
const MIN_PAGE_HEIGHT_PX = 720;
/** The margin on each side of the steps, as a share of their time span. */
const MARGIN = 0.08;
/** A violation long after the last step is left out of view, or the steps would be unreadable. */
const MAX_WAIT_SHOWN = 2;

/** Returns a function that removes the numbers. */
export function showStepsInTimeline(
  { session, stores }: App,
  steps: readonly NumberedStep[],
  { atMs }: FoundViolation,
): () => void {
  stores.timeline.setState({ explanation: { revision: session.revision, steps } });
  // The step in which a handler failed is not in the trace.
  const timesMs = steps.map(({ event }) =>
    event < session.trace.length ? session.trace.timeUs(event) / 1000 : atMs,
  );
  const [fromMs = 0, lastMs = 0] = [timesMs[0], timesMs.at(-1)];
  const toMs = atMs - lastMs > MAX_WAIT_SHOWN * (lastMs - fromMs) ? lastMs : atMs;
  const marginMs = Math.max(1, MARGIN * (toMs - fromMs));
  requestTimelineWindow(stores.time, [Math.max(0, fromMs - marginMs), toMs + marginMs]);
  const { requestedTimelineWindow: request } = stores.time.getState();
  if (!isSmallPage() && window.innerHeight / getTextScale() >= MIN_PAGE_HEIGHT_PX)
    stores.view.setState({ timeline: true, timelineByKey: false });
  return () => {
    // On a phone, opening the timeline closes the panel, and the numbers must outlast it.
    if (isSmallPage()) return;
    stores.timeline.setState({ explanation: null });
    // The next run may already have requested a range of its own.
    if (stores.time.getState().requestedTimelineWindow === request)
      stores.time.setState({ requestedTimelineWindow: null });
  };
}

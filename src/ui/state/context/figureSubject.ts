/** Decides what the cluster view, its text description and its exported image tell. */
import type { FigureSubject } from '../../../drawing/step-figure/types';
import { getStepOptions } from '../stores/stepsStore';
import type { App } from './appContext';

/** Returns undefined while the run moves. */
export function getFigureSubject(app: App): FigureSubject | undefined {
  const { playing, moving } = app.stores.player.getState();
  if (playing || moving) return undefined;
  // Each step of a story is one event.
  const isEvent = app.stores.time.getState().moveByStep !== null || getStepOptions(app).everyEvent;
  const { figure, isProjected } = app.guide.getState();
  return figure ?? (isEvent ? { of: 'event' } : { of: 'step', keepsFlights: isProjected });
}

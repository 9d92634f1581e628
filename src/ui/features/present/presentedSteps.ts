/** Selects the places at which a presented run stops. */
import { insertOutcomes, iterateStops } from '../../../comments/iterateStops';
import type { Stop } from '../../../comments/stopTypes';
import { describeRunStep } from '../../../narration/captions/runStepCaption';
import type { ListOptions } from '../../../narration/outcomes/listedSteps';
import { iterateListedSteps } from '../../../narration/outcomes/listedSteps';
import { hasRounds } from '../../../narration/rounds/rounds';
import { getImportantStep } from '../../../narration/steps/importantSteps';
import { iterateNews } from '../../../narration/steps/news';
import type { RunView } from '../../../session/types';
import { getListOptions } from '../../state/stores/stepsStore';
import { listCauseStops } from './causeStops';
import { canExplore } from '../../state/context/canExplore';
import { getLessonStore } from '../../state/stores/lessonStore';
import type { App } from '../../state/context/appContext';

/** While Steps is shown, each press adds a row, unless a lesson sets the stops. */
const showsEveryStep = ({ session, stores, guide }: App): boolean =>
  stores.view.getState().panel === 'steps' && !guide.getState().ownsRun && !hasRounds(session);

/** A narrated scene tells only its last step, so the ones before it need captions. */
export function isBetweenScenes(app: App): boolean {
  const { isNarrated, run } = getLessonStore(app).getState().active ?? {};
  const { playing, moving } = app.stores.player.getState();
  if (!isNarrated || !run?.from || !run.until || playing || moving) return false;
  const { event } = app.session.playhead;
  return canExplore(app) && run.from.event < event && event < run.until.event;
}

/** A presentation opens with the start, so no press leads there unless it has news. */
export const isMereStart = ({ kinds }: Stop): boolean =>
  kinds.filter((kind) => kind !== 'comment').join() === 'start';

/** Steps shows a row's comments itself. */
const ROW = { kinds: ['step'], comments: [], say: null, title: null } as const;

function* iterateRows(
  run: RunView,
  events: number,
  by: 1 | -1,
  options: ListOptions,
): Generator<Stop, void> {
  for (const step of iterateListedSteps(run, events, by, options)) {
    const { first, until, us } = step;
    const news = options.everyEvent ? undefined : iterateNews(run, first, 1, until).next().value;
    const caption = news ? getImportantStep(run, news).caption : describeRunStep(run, step);
    yield { ...ROW, event: until, us, step, caption, toldAt: until };
  }
}

/** Puts the causes between stops that lead away from `events` events. An outcome follows the step at its event. */
function* insertCauses(
  run: RunView,
  stops: Iterable<Stop>,
  events: number,
  by: 1 | -1,
): Generator<Stop, void> {
  const causes = listCauseStops(run).filter(({ event }) => event > events === by > 0);
  if (by < 0) causes.reverse();
  for (const stop of stops) {
    const place = stop.event + (stop.step === null ? 0.5 : 0);
    while (causes[0] && by * (place - causes[0].event) > 0) yield causes.shift()!;
    if (causes[0]?.event === place) causes.shift();
    yield stop;
  }
  yield* causes;
}

/** Yields the stops after `events` events, or else those up to there, the latest first. */
export function iteratePresentedStops(app: App, events: number, by: 1 | -1): Iterable<Stop> {
  const { session: run, guide } = app;
  const { ownsRun, hidesOutcomes } = guide.getState();
  if (!showsEveryStep(app)) {
    const isBranch = app.stores.branch.getState() !== null;
    const stops = iterateStops(run, events, by, {
      hidesOutcomes: ownsRun || hidesOutcomes,
      hidesComments: ownsRun,
      separatesActions: isBranch,
    });
    return isBranch ? insertCauses(run, stops, events, by) : stops;
  }
  const options = getListOptions(app);
  const rows = iterateRows(run, events, by, options);
  return hidesOutcomes || options.everyEvent ? rows : insertOutcomes(run, rows, events, by);
}

/** What a lesson owns while it is the current mode: its URL, its state, and the runs of its scenes. */
import type { LoadedLesson } from '../../../lessons';
import type { Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import { writePageUrl } from '../../lib/pageUrl';
import type { App } from '../../state/context/appContext';
import { getComparison } from '../../state/context/currentMode';
import type { LessonMode } from '../../state/modes/modeTransitions';
import type { ComparedRun } from '../../state/stores/comparedRunType';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { showNotice } from '../../state/stores/noticeStore';
import type { PlaybackSpeed } from '../../state/stores/playerStore';
import type { ViewState } from '../../state/stores/runViewSettingsStore';
import { launchComparison } from '../compare/comparisonLauncher';

interface RunBeforeLesson {
  readonly scenario: Scenario;
  /** The scenario including all of the user's commands. */
  readonly withCommands: Scenario;
  readonly place: Playhead;
  readonly pace: PlaybackSpeed;
  readonly messages: ViewState['messages'];
  /** The runs that were being compared with this run. */
  readonly beside: readonly ComparedRun[];
}

const lessonUrls = new WeakMap<LoadedLesson, string>();
/** Passes the user's run on from one lesson to the next. */
const runsBeforeLesson = new WeakMap<App['mode'], RunBeforeLesson>();

/** Whenever this lesson is open, the page has this URL, so that a reload returns to the lesson. */
export function setLessonUrl(lesson: LoadedLesson, url: string): void {
  lessonUrls.set(lesson, url);
}

function captureRun(app: App): RunBeforeLesson {
  const { session, stores } = app;
  const others = getComparison(app)?.sides.slice(1) ?? [];
  return {
    scenario: session.scenario,
    withCommands: session.toScenario(),
    place: session.playhead,
    pace: stores.player.getState().pace,
    messages: stores.view.getState().messages,
    beside: others.map(({ app: { session: other } }) => ({
      scenario: other.toScenario(),
      algorithm: other.algorithm,
    })),
  };
}

/** Shows the run again. `isRewound` is false if the undo history no longer reached back to it. */
async function showRunAgain(app: App, run: RunBeforeLesson, isRewound: boolean): Promise<void> {
  const { withCommands, place, beside } = run;
  if (!isRewound) await app.runAccess.openAtPosition(withCommands, place, 'keep', [], 'revise');
  app.controls.changed('edited');
  if (beside.length === 0) return;
  await launchComparison(app, beside, true);
  app.controls.changed('edited');
}

/** If something else replaces the lesson, a notice offers to call `resume`. */
export function enterLessonMode(
  app: App,
  kind: LessonMode<never>['kind'],
  lesson: LoadedLesson,
  resume: (left: ActiveLesson) => void,
): void {
  const { mode, stores, controls } = app;
  const before = runsBeforeLesson.get(mode) ?? captureRun(app);
  const url = lessonUrls.get(lesson) ?? null;
  runsBeforeLesson.set(mode, before);
  app.runAccess.cancelOpen();
  mode.send({ type: 'openLesson', kind, url });
  if (url !== null && url !== window.location.href) writePageUrl('push', url);
  mode.onLeave(({ type }) => {
    const { active } = stores.lesson.getState();
    stores.lesson.setState({ active: null, isExploring: false });
    if (type === 'openLesson') return;
    runsBeforeLesson.delete(mode);
    // Undo and redo must not lead into a scene, whose run is cut short and may be an answer.
    const isRewound = controls.rewindTo(before.scenario);
    stores.player.setState({ playing: false, pace: before.pace });
    stores.view.setState({ messages: before.messages });
    const run = type === 'closeLesson' ? before : { ...before, beside: [] };
    // The transition has to finish before another one can start.
    if (type !== 'openRun') queueMicrotask(() => void showRunAgain(app, run, isRewound));
    if (type === 'closeLesson' || active === null) return;
    const way = { key: 'lesson.return', go: () => resume(active) };
    showNotice({ key: 'lesson.madeRoom', values: {}, tone: 'info', way });
  });
}

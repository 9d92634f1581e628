/** Builds the data for the presenter's window from the current lesson or run. */
import { listTaskHints } from '../../../lessons/listTaskHints';
import type { LessonQuestion, SceneDryRun } from '../../../lessons';
import { computeCorrectResponse, describeInstance } from '../../../lessons';
import { listSections } from '../../../lessons/sceneSections';
import type { App } from '../../state/context/appContext';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { getOpeningText } from '../../../lessons/sceneTexts';
import { describeAnswer } from '../../../lessons/questions/describeAnswer';
import { isStudentHomework, needsGivens } from '../lesson/control/sceneDisplayRules';
import { isPlainExercise } from './exerciseRounds';
import { isStepsOpen } from '../../state/actions/stepsActions';
import { getPendingPresentationStep } from './presentationNavigation';
import { getPresenterActionBlockReason, listPresenterActions } from './presenterFaultActions';
import type { PresenterNotes, PresenterNotesOption } from './presenterChannel';
import { describeBranch } from '../branch/describeBranch';
import { presentationStore } from '../../state/stores/presentationStore';
import { getLessonStore } from '../../state/stores/lessonStore';

/** Lists a question's options. A computed answer is listed as the only option, once it is known. */
function listAnswers(
  ask: LessonQuestion,
  run: SceneDryRun | null,
): readonly PresenterNotesOption[] {
  if (ask.options !== undefined) {
    const fill = (text: string): string => run?.fill(text) ?? text;
    return ask.options.map(({ text, because = '' }, index) => ({
      text: fill(text),
      because: fill(because),
      right: run?.options[index]?.met === true,
    }));
  }
  const correct = run && computeCorrectResponse(run);
  if (run === null || correct === null) return [];
  const { text, because, steps } = describeAnswer(run, correct, true);
  return [{ text, because: [because, ...steps].join(' ').trim(), right: true }];
}

/** Describing a scene simulates it, and the notes are rebuilt during playback. */
const givensByRun = new WeakMap<SceneDryRun, readonly string[]>();

function getGivens(run: SceneDryRun): readonly string[] {
  const givens = givensByRun.get(run) ?? describeInstance(run.scene);
  givensByRun.set(run, givens);
  return givens;
}

export function buildPresenterNotes(app: App, startedMs: number | null): PresenterNotes {
  const { session, stores } = app;
  const { active } = getLessonStore(app).getState();
  const blocked = Object.fromEntries(
    listPresenterActions(app).map((action) => [
      action.id,
      getPresenterActionBlockReason(app, action),
    ]),
  );
  const branch = describeBranch(app);
  const common = {
    returnLabel: branch?.backLabel ?? null,
    startedMs,
    next: getPendingPresentationStep(app) ?? (isPlainExercise(app) ? 'round' : 'keyEvent'),
    playing: stores.player.getState().playing,
    dark: presentationStore.getState().dark,
    showsSteps: isStepsOpen(app),
    blocked: blocked as PresenterNotes['blocked'],
  } as const;
  if (active === null) {
    const { name, notes = '', about = '' } = session.scenario;
    const algorithm = getAlgorithmName(session.scenario);
    return {
      ...common,
      title: branch?.title ?? name ?? algorithm,
      scenes: [],
      sections: [],
      at: 0,
      notes: branch === null ? notes : `${branch.origin}\n${branch.warning}`,
      fullText: about.split('\n').filter(Boolean),
      ask: null,
      task: null,
    };
  }
  const { loaded, at, run } = active;
  const { title, scenes } = loaded.lesson;
  const {
    notes = '',
    say = '',
    caption = '',
    rules = [],
    table = [],
    ask,
    task,
  } = (isStudentHomework(active) ? undefined : scenes[at]) ?? {};
  const fill = (text: string): string => run?.fill(text) ?? text;
  return {
    ...common,
    title,
    at,
    scenes: scenes.map((scene) => scene.title),
    sections: listSections(scenes),
    notes: fill(notes),
    fullText: [
      ...table,
      fill(getOpeningText({ say, caption, ...(ask && { ask }) })),
      ...rules,
      ...(run && needsGivens(active) ? getGivens(run) : []),
    ].filter(Boolean),
    ask:
      ask === undefined
        ? null
        : {
            text: fill(ask.text),
            options: listAnswers(ask, run),
          },
    task:
      task === undefined
        ? null
        : {
            text: fill(task.text),
            hint: fill(listTaskHints(task).join(' ')),
            done: active.solved ?? '',
          },
  };
}

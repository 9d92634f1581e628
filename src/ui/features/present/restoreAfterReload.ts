/** Restores presentation mode, the lesson and the presenter's notes after a page reload. */
import { readLessonText } from '../../../lessons';
import type { App } from '../../state/context/appContext';
import { openLesson } from '../lesson/control/lessonController';
import { openLessonInstance } from '../lesson/control/openLessonInstance';
import type { LessonInstance } from '../../state/stores/lessonStore';
import { getLessonAsWritten, getLessonStore } from '../../state/stores/lessonStore';
import { interruptedPresentationStore } from '../../state/stores/presentationStore';
import { isPractice, isStudentHomework } from '../lesson/control/sceneDisplayRules';
import type { FirstAnswerCorrectness, SceneResponses } from '../../state/stores/lessonProgress';
import { getNavigationType } from '../../lib/navigationType';
import type { PresenterConnection } from './presenterWindowConnection';
import { startBroadcastingNotes, getPresenterConnection } from './presenterWindowConnection';
import { enterFullscreenOnNextInput } from './fullscreen';
import { isLessonMode } from '../../state/modes/modeTransitions';
import { setLessonLocation } from '../lesson/control/lessonMode';
import { waitForSceneOpen } from '../lesson/control/waitForSceneOpen';
import { isPresenting } from '../../state/stores/presentationStore';
import { setPresenting } from './presentationGuide';

interface SavedPresentation {
  readonly present: boolean;
  readonly sharing: PresenterConnection | null;
  readonly lesson: {
    /**
     * The full lesson document, because a lesson opened from a file is not stored anywhere else.
     */
    readonly text: string;
    readonly id: string;
    readonly at: number;
    readonly tried: FirstAnswerCorrectness;
    readonly responses?: SceneResponses;
    /** Set if `text` is a template. */
    readonly instance?: { readonly key: string; readonly purpose: LessonInstance['purpose'] };
  } | null;
}

let isListening = false;

export function savePresentationOnPageHide({ router }: App): void {
  if (isListening) return;
  isListening = true;
  window.addEventListener('pagehide', () => {
    const present = isPresenting();
    const sharing = getPresenterConnection();
    const { active } = getLessonStore(router.apps.learn).getState();
    // A student's homework, practice and review are reopened from the URL.
    const lesson =
      active === null || isStudentHomework(active) || isPractice(active) || active.instance?.review
        ? null
        : {
            id: active.id,
            at: active.at,
            tried: active.tried,
            responses: active.responses,
            text: JSON.stringify(getLessonAsWritten(active).lesson),
            ...(active.instance && {
              instance: { key: active.instance.key ?? '', purpose: active.instance.purpose },
            }),
          };
    const saved: SavedPresentation = { present, sharing, lesson };
    if (present || sharing !== null) interruptedPresentationStore.save(JSON.stringify(saved));
    else interruptedPresentationStore.clear();
  });
}

/** Resolves when the page is ready to be shown. */
export async function restorePresentation({ router }: App): Promise<void> {
  const app = router.apps.learn;
  const text = interruptedPresentationStore.read();
  interruptedPresentationStore.clear();
  if (text === null || getNavigationType() === 'navigate') return;
  savePresentationOnPageHide(app);
  const { present, sharing, lesson } = JSON.parse(text) as SavedPresentation;
  if (lesson !== null) {
    // A lecture may leave out scenes that its steps continue, so only its URL can rebuild it.
    const { active } = getLessonStore(app).getState();
    const fromUrl = active && getLessonAsWritten(active);
    const isSame = fromUrl && JSON.stringify(fromUrl.lesson) === lesson.text;
    const read = isSame
      ? ({ ok: true, value: fromUrl } as const)
      : await readLessonText(lesson.text);
    if (read.ok) {
      const opened = app.mode.getState();
      if (isLessonMode(opened)) setLessonLocation(read.value, opened);
      if (lesson.instance)
        await openLessonInstance(app, { ...lesson.instance, template: read.value }, lesson);
      // The user may have typed another scene into the URL.
      else openLesson(app, read.value, lesson.id, isSame ? active.at : lesson.at, lesson);
    }
  }
  await waitForSceneOpen(app);
  if (sharing !== null) startBroadcastingNotes(app, sharing);
  if (!present) return;
  setPresenting(true);
  enterFullscreenOnNextInput();
}

/** React hooks that save a student's work, and keep it and a question's run from being inspected. */
import { useEffect } from 'react';
import { getUserCommands } from '../../../../lessons/submission';
import type { Command } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import type { Playhead } from '../../../../session/types';
import type { App } from '../../../state/context/appContext';
import { isScormPackage } from '../../../lib/detectHosting';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import {
  findSavedWork,
  hasSameCommands,
  reloadWork,
  saveAttempt,
  saveStudentPosition,
} from '../../../state/stores/homeworkStore';
import { storedHomework } from '../../../state/stores/storedHomework';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { goToLessonScene } from '../../../features/lesson/control/lessonController';
import { askForStudentId } from '../../../features/lesson/control/openLessonInstance';
import { isTaskSolvedByRun } from '../../../features/lesson/control/sceneProgress';
import {
  stopPresenting,
  isPresenting,
  presentationStore,
} from '../../../state/stores/presentationStore';
import { getLessonStore } from '../../../state/stores/lessonStore';
import { isRemoteKey } from '../../../lib/keyboardShortcuts';

/** The actions that each run of a task had when this tab last saved it. */
const savedCommands = new WeakMap<Scenario, readonly Command[]>();

/** Shows what the student did in another tab. A task reopens, so that new actions add to those. */
function followOtherTab(app: App): void {
  const { active } = getLessonStore(app).getState();
  const scene = active?.loaded.scenes[active.at];
  const before = scene && findSavedWork(scene).attempt;
  reloadWork();
  const after = scene && findSavedWork(scene).attempt;
  if (active !== null && !hasSameCommands(before?.commands, after?.commands))
    goToLessonScene(app, active.at);
}

/**
 * Saves the task's actions whenever they or their outcome change in this tab.
 * Grading plays the run on, so an attempt that will reach its goal at `solvedAt` is saved there.
 */
export function useSavedWork(activeLesson: ActiveLesson, solvedAt: Playhead | null): void {
  const app = useApp();
  const tick = useSessionTick();
  useEffect(() => storedHomework.watch(() => followOtherTab(app)), [app]);
  useEffect(() => {
    const { session } = app;
    const { loaded, at, phase, onStage } = getLessonStore(app).getState().active ?? activeLesson;
    const scene = loaded.scenes[at];
    if (scene?.scene.task === undefined || phase === 'opens' || session.scenario !== onStage)
      return;
    const commands = getUserCommands(session.toScenario());
    const goal = onStage === activeLesson.onStage ? solvedAt : null;
    const isSolved = goal !== null || isTaskSolvedByRun(app);
    const attempt = { commands, playhead: goal ?? session.playhead, isSolved };
    saveAttempt(scene, attempt, savedCommands.get(onStage) ?? getUserCommands(onStage));
    savedCommands.set(onStage, commands);
  }, [app, tick, activeLesson, solvedAt]);
}

/** Saves the scene at which the student continues on the next visit. */
export function useSavedPosition({ instance, at }: ActiveLesson): void {
  useEffect(() => {
    if (instance?.purpose === 'homework' && instance.key !== null)
      saveStudentPosition(instance.template.lesson, instance.key, at);
  }, [instance, at]);
}

/** Asks for the ID again when Back restores the page from the browser's cache, answers included. */
export function useIdOnReturn(): void {
  const app = useApp();
  useEffect(() => {
    const askForId = ({ persisted }: PageTransitionEvent): void => {
      const { id = '', instance } = getLessonStore(app).getState().active ?? {};
      if (persisted && !isScormPackage && instance?.purpose === 'homework')
        askForStudentId(app, instance.template, id);
    };
    window.addEventListener('pageshow', askForId);
    return () => window.removeEventListener('pageshow', askForId);
  }, [app]);
}

/** Keeps a student out of presentation mode, which reveals answers. */
export function useNoPresentation(isStudent: boolean): void {
  useEffect(() => {
    if (!isStudent) return undefined;
    const endPresentation = (): void => {
      if (isPresenting()) stopPresenting();
    };
    endPresentation();
    return presentationStore.subscribe(endPresentation);
  }, [isStudent]);
}

/** While `isWithheld`, closes the inspector, which includes Steps, and turns off all shortcuts but a remote's. */
export function useWithheldRun(isWithheld: boolean): void {
  const app = useApp();
  useEffect(() => {
    if (!isWithheld) return undefined;
    const { stores } = app;
    const closePanels = (): void => {
      if (stores.view.getState().panel !== null) stores.view.setState({ panel: null });
    };
    // Shortcuts are bound on the window, so they never see an event that stops at the document.
    const stopShortcut = (event: KeyboardEvent): void => {
      if (!isRemoteKey(event.key)) event.stopPropagation();
    };
    getLessonStore(app).setState({ isExploring: false });
    closePanels();
    const unsubscribe = stores.view.subscribe(closePanels);
    document.addEventListener('keydown', stopShortcut);
    return () => {
      unsubscribe();
      document.removeEventListener('keydown', stopShortcut);
    };
  }, [app, isWithheld]);
}

/** Validates the draft as a lesson, and finds the templates that yield no instance. */
import { useCallback } from 'react';
import { useStore } from 'zustand';
import type { Lesson, LoadedLesson, LoadedLessonScene } from '../../../../lessons';
import { instantiateScene, readLesson } from '../../../../lessons';
import { findCorrectedEnd } from '../../../../lessons/earlyEnds';
import type { TimeBoundary } from '../../../../lessons/types';
import type { Problem } from '../../../../scenario/types';
import { buildPreviewDocument } from './buildLesson';
import { draftStore } from './draftStoreInstance';
import type { LessonDraft } from './lessonDraft';
import { recordAndStoreVariants } from './storedVariants';
import { useAsyncValue } from '../../../lib/useAsyncValue';

/** The check waits for a pause in typing. */
const CHECK_DELAY_MS = 150;

export interface DraftProblem extends Omit<Problem, 'path'> {
  /** The key of the scene that has the problem, if it is about one scene. */
  readonly key: string | undefined;
}

export interface DraftCheck {
  readonly draft: LessonDraft;
  readonly lesson: Lesson;
  /** Null if the lesson is empty or invalid. Its scenes are in the order of the draft's. */
  readonly loaded: LoadedLesson | null;
  readonly problems: readonly DraftProblem[];
  /** By key, the right end of each question that ends early. */
  readonly correctedEnds: ReadonlyMap<string, TimeBoundary | null>;
}

/** Changes only when the scene's instances or their answers can change, and not with its texts. */
export function getTemplateSignature({ scene, sharedBy = [scene] }: LoadedLessonScene): string {
  return JSON.stringify(
    [scene, ...sharedBy].map(({ scenario, vary, from, until, ask, task }) => [
      [scenario, vary, from, until, task?.goal],
      ask?.answer ?? ask?.options?.map(({ right }) => right),
    ]),
  );
}

/** The results of the last check, by signature, because a failing template takes hundreds of draws. */
let templateProblems: ReadonlyMap<string, readonly Problem[]> = new Map();

function findTemplateProblems({ scenes }: LoadedLesson): readonly Problem[] {
  const results = new Map<string, readonly Problem[]>();
  const problems = scenes.flatMap((scene, at) => {
    if (scene.scene.vary === undefined) return [];
    const signature = getTemplateSignature(scene);
    const drawn = templateProblems.has(signature) ? null : instantiateScene(scene, '');
    const found = drawn?.ok === false ? drawn.problems : (templateProblems.get(signature) ?? []);
    results.set(signature, found);
    return found.map((problem) => ({ ...problem, path: `scenes[${at}]` }));
  });
  templateProblems = results;
  return problems;
}

async function checkDraft(draft: LessonDraft): Promise<DraftCheck> {
  const lesson = await buildPreviewDocument(draft);
  if (lesson.scenes.length === 0)
    return { draft, lesson, loaded: null, problems: [], correctedEnds: new Map() };
  const read = await readLesson(lesson, 'link');
  const found = read.ok ? findTemplateProblems(read.value) : read.problems;
  return {
    draft,
    lesson,
    loaded: read.ok ? read.value : null,
    problems: locateProblems(draft, found),
    correctedEnds: new Map(
      (read.ok ? read.value.scenes : []).map((one, at) => [
        draft.scenes[at]!.key,
        findCorrectedEnd(one),
      ]),
    ),
  };
}

function locateProblems(draft: LessonDraft, problems: readonly Problem[]): readonly DraftProblem[] {
  return problems.map(({ path, problem, hint }) => ({
    key: draft.scenes[Number(/^scenes\[(\d+)\]/.exec(path)?.[1])]?.key,
    problem,
    hint,
  }));
}

/** Returns the latest check, which can lag behind the draft. Null until the first one has finished. */
export function useDraftCheck(isNeeded = true): DraftCheck | null {
  const draft = useStore(draftStore.store, (state) => state.draft);
  const check = useCallback(
    async (isWanted: () => boolean) => {
      if (!isNeeded) return null;
      await new Promise((resolve) => setTimeout(resolve, CHECK_DELAY_MS));
      return isWanted() ? checkDraft(draft) : null;
    },
    [draft, isNeeded],
  );
  return useAsyncValue(check, true);
}

/** Also records the variants, which finds the templates that fail for only some students. */
export function useHandOutProblems(check: DraftCheck | null): readonly DraftProblem[] {
  const record = useCallback(async () => {
    if (!check?.loaded || check.problems.length > 0) return null;
    const recorded = await recordAndStoreVariants(check.lesson);
    return recorded.ok ? null : locateProblems(check.draft, recorded.problems);
  }, [check]);
  return useAsyncValue(record) ?? check?.problems ?? [];
}

export function findLoadedScene(check: DraftCheck | null, key: string): LoadedLessonScene | null {
  return check?.loaded?.scenes[check.draft.scenes.findIndex((scene) => scene.key === key)] ?? null;
}

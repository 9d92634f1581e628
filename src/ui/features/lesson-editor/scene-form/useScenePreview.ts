/**
 * Hooks that simulate the lesson scene being edited, and simulate it again whenever its scenario or
 * time range changes.
 */
import { useEffect, useMemo, useState } from 'react';
import type { LessonQuestion } from '../../../../lessons';
import { evaluateAnswerOptions } from '../../../../lessons';
import type { Problem } from '../../../../scenario/types';
import type { LessonScenePreview, SceneScenarioAndRange } from '../drafts/simulateScenePreview';
import { simulateLessonScenePreview } from '../drafts/simulateScenePreview';

export type ScenePreviewResult = LessonScenePreview | readonly Problem[];

/** Returns null until the first preview has been computed. */
export function useScenePreview(range: SceneScenarioAndRange): ScenePreviewResult | null {
  const [preview, setPreview] = useState<ScenePreviewResult | null>(null);
  const signature = JSON.stringify(range);
  useEffect(() => {
    let isWanted = true;
    void simulateLessonScenePreview(range).then((result) => isWanted && setPreview(result));
    return () => {
      isWanted = false;
    };
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `signature` stands for `range`
  }, [signature]);
  return preview;
}

export const isPreviewReady = (preview: ScenePreviewResult | null): preview is LessonScenePreview =>
  preview !== null && 'run' in preview;

/** Returns whether each option is correct in the simulated run, or null if that is not known. */
export function useAnswerOptionCorrectness(
  preview: ScenePreviewResult | null,
  ask: LessonQuestion,
): readonly boolean[] | null {
  const conditions = JSON.stringify(ask.options?.map(({ right }) => right));
  return useMemo(() => {
    if (!isPreviewReady(preview) || preview.until === null) return null;
    return evaluateAnswerOptions(preview.run, ask, preview.from, preview.until).map(
      ({ met }) => met,
    );
    // Editing an option's text must not trigger another evaluation.
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `conditions` stands for `ask`
  }, [preview, conditions]);
}

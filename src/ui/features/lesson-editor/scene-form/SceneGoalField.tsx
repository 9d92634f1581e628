/**
 * Edits a goal of a lesson scene. The scene's run must be open, because the form lists the nodes
 * and messages of the open run.
 */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import type { Goal } from '../../../../scenario/types';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { GoalForm } from '../goals/GoalForm';
import { computeRunUntil } from '../drafts/simulateScenePreview';
import { getNewLeaderCondition } from '../drafts/suggestExercises';
import { isSceneOnStage } from './stagedRun';
import { ShowSceneButton } from './OpenSceneRunButton';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';
import { useEditorTexts } from './useEditorTexts';

interface Props {
  /** The key of the lesson scene being edited. */
  readonly scene: string;
  readonly label: string;
  readonly goal: Goal;
  readonly preview: ScenePreviewResult | null;
  readonly onChange: (goal: Goal) => void;
}

export function SceneGoalField({ scene, label, goal, preview, onChange }: Props): ReactNode {
  const app = useApp();
  const { t } = useEditorTexts();
  useSessionTick();
  const isShown = isSceneOnStage(scene);
  const endUs = isPreviewReady(preview) ? (preview.until?.us ?? null) : null;
  useEffect(() => {
    if (!isShown || endUs === null) return undefined;
    let isWanted = true;
    const { session, stores } = app;
    // Simulate ahead first, because the goal can only be evaluated on events that have been
    // simulated.
    void computeRunUntil(session, endUs, () => isWanted).then(() =>
      stores.player.setState(({ tick }) => ({ tick: tick + 1 })),
    );
    return () => {
      isWanted = false;
    };
  }, [app, isShown, endUs]);
  if (!isPreviewReady(preview)) return null;
  if (isShown) {
    return (
      <GoalForm
        label={label}
        goal={goal}
        from={preview.from}
        // A goal needs at least one condition, so removing the last one restores the default.
        onChange={(next) => onChange(next ?? getNewLeaderCondition(preview))}
      />
    );
  }
  return (
    <div className="stack stack--tight">
      <p className="note">{label}</p>
      <ShowSceneButton scene={scene} label={t('writing.choose')} />
    </div>
  );
}

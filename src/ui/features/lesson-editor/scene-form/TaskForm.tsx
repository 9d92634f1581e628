/** Edits a scene's task: its instructions, its goal and the number of changes allowed. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonTask } from '../../../../lessons';
import { evaluateGoal } from '../../../../session/goals/goalEvaluation';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import { removeSceneExercise } from '../drafts/draftEdits';
import { updateDraftScene, draftStore } from '../drafts/draftStoreInstance';
import { LessonTextField } from './LessonTextField';
import { PointsField } from './PointsField';
import { SceneGoalField } from './SceneGoalField';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';

const CHANGE_LIMIT_OPTIONS = [1, 2, 3, 4, 5, 10] as const;

interface Props {
  readonly scene: string;
  readonly task: LessonTask;
  readonly preview: ScenePreviewResult | null;
}

export function LessonTaskForm({ scene, task, preview }: Props): ReactNode {
  const { t } = useTranslation();
  const { text, goal, atMost, hint = '', done = '' } = task;
  const isSolved = useMemo(() => {
    if (!isPreviewReady(preview)) return false;
    return evaluateGoal(preview.run, goal, preview.from, preview.until ?? preview.run.frontier).met;
  }, [preview, goal]);
  const change = (next: Partial<LessonTask>, isTyped = false): void =>
    updateDraftScene(scene, { task: { ...task, ...next } }, isTyped ? 'task' : undefined);
  return (
    <section className="stack indented">
      <LessonTextField
        label={t('writing.taskText')}
        value={text}
        onType={(newText) => change({ text: newText }, true)}
      />
      <SceneGoalField
        scene={scene}
        label={t('writing.goal')}
        goal={goal}
        preview={preview}
        onChange={(next) => change({ goal: next })}
      />
      {isSolved && (
        <p className="error-text" role="status">
          {t('writing.solvesItself')}
        </p>
      )}
      <Select
        label={t('writing.atMost')}
        layout="row"
        className="writing__most"
        value={atMost ?? 0}
        options={[...new Set([0, ...CHANGE_LIMIT_OPTIONS, atMost ?? 0])].map((value) => ({
          value,
          label: value === 0 ? t('writing.anyNumber') : String(value),
        }))}
        onChange={(limit) => {
          const { atMost: _, ...rest } = task;
          updateDraftScene(scene, { task: limit === 0 ? rest : { ...rest, atMost: limit } });
        }}
      />
      <LessonTextField
        label={t('writing.hint')}
        value={hint}
        onType={(newText) => change({ hint: newText }, true)}
      />
      <LessonTextField
        label={t('writing.because')}
        value={done}
        onType={(newText) => change({ done: newText }, true)}
      />
      <PointsField scene={scene} kind="task" points={task.points} />
      <Button icon={Trash2} onPress={() => draftStore.change(removeSceneExercise(scene, 'task'))}>
        {t('writing.removeTask')}
      </Button>
    </section>
  );
}

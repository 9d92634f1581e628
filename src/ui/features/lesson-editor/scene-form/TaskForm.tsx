/** Edits a scene's task: its instructions, its goal, its actions and its hints. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonTask } from '../../../../lessons';
import { MAX_MORE_HINTS } from '../../../../lessons/limits';
import type { TaskActionKind } from '../../../../lessons/taskActionKinds';
import {
  getAllowedActions,
  isPuzzle,
  TASK_ACTION_KINDS,
} from '../../../../lessons/taskActionKinds';
import { evaluateGoal } from '../../../../session/goals/goalEvaluation';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { Select } from '../../../components/forms/Select';
import { removeExercise } from './exerciseActions';
import { useApp } from '../../../state/context/appContext';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import { LessonTextField } from './LessonTextField';
import { PointsField } from './PointsField';
import { SceneGoalField } from './SceneGoalField';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';

const CHANGE_LIMIT_OPTIONS = [1, 2, 3, 4, 5, 10] as const;
const SOLUTION_LENGTHS = Array.from({ length: 20 }, (_, at) => at + 1);

/** The other actions have the label `do.<kind>`. */
const ACTION_LABEL_KEYS: Partial<Record<TaskActionKind, string>> = {
  act: 'writing.action.act',
  partition: 'do.cutOff',
  cut: 'writing.action.cut',
  clock: 'writing.action.clock',
  deliver: 'writing.action.deliver',
  drop: 'writing.action.drop',
  duplicate: 'writing.action.duplicate',
};

interface Props {
  readonly scene: string;
  readonly task: LessonTask;
  readonly preview: ScenePreviewResult | null;
}

export function LessonTaskForm({ scene, task, preview }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { text, goal, atMost, actions = [], hint = '', moreHints = [], done = '' } = task;
  const offersAnotherHint = (moreHints.at(-1) ?? hint) !== '' && moreHints.length < MAX_MORE_HINTS;
  const isSolved = useMemo(() => {
    if (!isPreviewReady(preview)) return false;
    return evaluateGoal(preview.run, goal, preview.from, preview.until ?? preview.run.frontier).met;
  }, [preview, goal]);
  const change = (next: Partial<LessonTask>, isTyped = false): void =>
    updateDraftScene(scene, { task: { ...task, ...next } }, isTyped ? 'task' : undefined);
  const setOffered = (kind: TaskActionKind, isOffered: boolean): void => {
    const { actions: _, forbidsOthers: _forbids, ...rest } = task;
    const next = TASK_ACTION_KINDS.filter((one) =>
      one === kind ? isOffered : actions.includes(one),
    );
    updateDraftScene(scene, { task: next.length === 0 ? rest : { ...task, actions: next } });
  };
  return (
    <section data-exercise className="stack indented">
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
      <details className="disclosure">
        <summary>{t('writing.actions')}</summary>
        <p className="note">{t('writing.actionsHint')}</p>
        <div className="row row--loose" role="group" aria-label={t('writing.actions')}>
          {TASK_ACTION_KINDS.map((kind) => (
            <Checkbox
              key={kind}
              label={t(ACTION_LABEL_KEYS[kind] ?? `do.${kind}`)}
              checked={actions.includes(kind)}
              onChange={(isOffered) => setOffered(kind, isOffered)}
            />
          ))}
        </div>
        {actions.length > 0 && (
          <Checkbox
            label={t('writing.forbidsOthers')}
            checked={getAllowedActions({ task }) !== null}
            onChange={(isOn) => {
              const { forbidsOthers: _, ...rest } = task;
              const isDefault = isOn === isPuzzle({ task });
              updateDraftScene(scene, {
                task: isDefault ? rest : { ...rest, forbidsOthers: isOn },
              });
            }}
          />
        )}
      </details>
      {isPuzzle({ task }) && (
        <Select
          label={t('writing.solvableIn')}
          layout="row"
          className="writing__most"
          value={task.solvableIn ?? 0}
          options={[...new Set([0, ...SOLUTION_LENGTHS, task.solvableIn ?? 0])].map((value) => ({
            value,
            label: value === 0 ? t('writing.solvableIn.none') : String(value),
          }))}
          onChange={(length) => {
            const { solvableIn: _, ...rest } = task;
            updateDraftScene(scene, {
              task: length === 0 ? rest : { ...rest, solvableIn: length },
            });
          }}
        />
      )}
      <LessonTextField
        label={t('writing.hint')}
        value={hint}
        onType={(newText) => change({ hint: newText }, true)}
      />
      {(offersAnotherHint ? [...moreHints, ''] : moreHints).map((more, at) => (
        <LessonTextField
          key={at}
          label={t('writing.moreHint', { number: at + 2 })}
          value={more}
          onType={(newText) => change({ moreHints: moreHints.toSpliced(at, 1, newText) }, true)}
        />
      ))}
      <LessonTextField
        label={t('writing.because')}
        value={done}
        onType={(newText) => change({ done: newText }, true)}
      />
      <PointsField scene={scene} kind="task" points={task.points} />
      <Button icon={Trash2} onPress={() => void removeExercise(app, scene, 'task')}>
        {t('writing.removeTask')}
      </Button>
    </section>
  );
}

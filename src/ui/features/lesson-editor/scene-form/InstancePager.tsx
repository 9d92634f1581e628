/** Pages through a scene's instances, or looks up a student's, and shows it in the cluster view with its answer. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useEffectEvent, useRef } from 'react';
import { useStore } from 'zustand';
import type { LessonScene, SceneDryRun } from '../../../../lessons';
import { computeCorrectResponse, getInstanceKey } from '../../../../lessons';
import { chooseScenes } from '../../../../lessons/templates/sceneGroups';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import type { Result } from '../../../../scenario/types';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import type { DraftCheck } from '../drafts/checkDraft';
import type { DraftScene } from '../drafts/lessonDraft';
import { LessonTextField } from './LessonTextField';
import { isSceneOnStage } from './stagedRun';
import { formatCorrectAnswer, previewStudentStore, showInstance } from '../drafts/previewInstance';
import { ProblemList } from '../../../components/ProblemList';
import { useEditorTexts } from './useEditorTexts';

const MAX_SKIPPED_STUDENTS = 200;

interface Props {
  readonly scene: DraftScene;
  readonly source: DraftScene;
  readonly check: DraftCheck;
  readonly instance: Result<SceneDryRun> | null;
}

/** Keeps the instance in the cluster view. `choice` changes whenever the author asks for another one. */
function useShownInstance(sceneKey: string, instance: SceneDryRun | null, choice: string): void {
  const app = useApp();
  const shownChoice = useRef('');
  const show = useEffectEvent(() => {
    // The base run stays open while the author edits a condition or the time range in it.
    if (instance === null || (shownChoice.current === choice && isSceneOnStage(sceneKey))) return;
    shownChoice.current = choice;
    void showInstance(app, instance);
  });
  const scenario = JSON.stringify(instance?.scene.scenario);
  useEffect(() => show(), [scenario]);
}

export function InstancePager({ scene, source, check, instance }: Props): ReactNode {
  const { t } = useEditorTexts();
  const { studentId } = useStore(previewStudentStore);
  const played = instance?.ok === true ? instance.value : null;
  useShownInstance(scene.key, played, JSON.stringify([studentId, source.vary]));
  const number = /^\d{1,15}$/.test(studentId) ? Number(studentId) : 0;
  const goTo = (id: number | string): void =>
    previewStudentStore.setState({ studentId: String(id) });
  const { lesson } = check;
  const own = lesson.scenes[check.draft.scenes.findIndex(({ key }) => key === scene.key)];
  const findAssigned = (id: number | string): LessonScene | undefined =>
    chooseScenes(lesson, getInstanceKey(lesson, String(id))).find(
      ({ pool }) => pool !== undefined && pool === own?.pool,
    ) ?? own;
  const assigned = findAssigned(studentId);
  /** Skips the students who get another alternative. Returns 0 if there is no earlier one. */
  const findStudent = (step: number): number => {
    let id = number + step;
    while (id > 0 && Math.abs(id - number) < MAX_SKIPPED_STUDENTS && findAssigned(id) !== own)
      id += step;
    return Math.max(0, id);
  };
  const previous = findStudent(-1);
  const ask = played?.scene.scene.ask;
  const other = check.problems.find(({ key }) => key !== scene.key);
  return (
    <div className="stack">
      <div className="writing__pager">
        <LessonTextField
          singleLine
          label={t('writing.studentId')}
          value={studentId}
          maxLength={MAX_LABEL_CODE_POINTS}
          onType={goTo}
        />
        <Button
          variant="outlined"
          label={t('writing.previousInstance')}
          icon={ChevronLeft}
          disabledReason={previous === 0 ? t('writing.firstInstance') : null}
          onPress={() => goTo(previous)}
        />
        <Button
          variant="outlined"
          label={t('writing.nextInstance')}
          icon={ChevronRight}
          onPress={() => goTo(findStudent(1))}
        />
      </div>
      {instance?.ok === false && <ProblemList problems={instance.problems} />}
      {check.loaded === null && other !== undefined && (
        <p className="note">{t('writing.fixOtherScene')}</p>
      )}
      {played !== null && ask !== undefined && assigned === own && (
        <p className="writing__correct" role="status">
          {t('writing.instanceAnswer', {
            id: studentId,
            answer: formatCorrectAnswer(computeCorrectResponse(played), ask),
          })}
        </p>
      )}
      {assigned !== undefined && assigned !== own && (
        <p role="status">
          {t('writing.getsAlternative', { id: studentId, title: assigned.title })}
        </p>
      )}
    </div>
  );
}

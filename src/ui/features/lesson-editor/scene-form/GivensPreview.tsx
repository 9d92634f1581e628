/** Shows the givens that students see with an exercise, so that the author need not write them. */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { lessonPlayerTexts } from '../../../../i18n/en/learn/lessonPlayer';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { LessonScene } from '../../../../lessons';
import { describeInstance } from '../../../../lessons';
import type { LessonScenePreview } from '../drafts/simulateScenePreview';
import { useEditorTexts } from './useEditorTexts';

registerUiTranslations(lessonPlayerTexts);

interface Props {
  readonly scene: LessonScene;
  readonly preview: LessonScenePreview;
}

export function GivensPreview({ scene, preview: { scenario, run, continued } }: Props): ReactNode {
  const { t } = useEditorTexts();
  const { from, until, ask, task } = scene;
  const [hasQuestion, hasTask] = [ask !== undefined, task !== undefined];
  const givens = useMemo(
    () => describeInstance({ scene, scenario, continued, algorithm: run.algorithm }).join(' '),
    // Typing a text must not simulate the scene again.
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- these are the parts of `scene` that matter
    [scenario, run, from, until, ask?.answer, hasQuestion, hasTask],
  );
  return (
    <p className="note">
      <b>{t('lesson.givens')}:</b> <bdi>{givens}</bdi>
    </p>
  );
}

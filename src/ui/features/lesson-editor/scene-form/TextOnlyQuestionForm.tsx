/** Edits a multiple-choice question that is not about a run. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { BLANK_OPTIONS, ChoiceOptionsForm } from './ChoiceOptionsForm';
import { DeleteSceneButton } from './DeleteSceneButton';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { LessonTextField } from './LessonTextField';
import { PointsField } from './PointsField';
import { PoolField } from './PoolField';

export function TextOnlyQuestionForm({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useTranslation();
  const { key } = scene;
  const ask = scene.ask?.options === undefined ? { text: '', options: BLANK_OPTIONS } : scene.ask;
  return (
    <div className="stack stack--loose scene__form">
      <p className="note">{t('writing.textOnlyHint')}</p>
      <section className="stack indented">
        <LessonTextField
          label={t('writing.question')}
          value={ask.text}
          onType={(text) => updateDraftScene(key, { ask: { ...ask, text } }, 'ask')}
        />
        <ChoiceOptionsForm scene={key} ask={ask} preview={null} hasRun={false} />
        <PointsField scene={key} kind="ask" points={ask.points} />
      </section>
      <PoolField scene={scene} />
      <DeleteSceneButton sceneKey={key} />
    </div>
  );
}

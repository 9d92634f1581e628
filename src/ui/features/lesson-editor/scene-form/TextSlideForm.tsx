/** Edits a title slide or a table. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_TABLE_ROWS } from '../../../../lessons/limits';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { DeleteSceneButton } from './DeleteSceneButton';
import { LessonTextField } from './LessonTextField';
import { NotesField, SayField, SectionField } from './SceneTextFields';
import { splitLines } from './StepFields';

export function TextSlideForm({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useTranslation();
  const { key, table } = scene;
  return (
    <div className="stack stack--loose scene__form">
      <SectionField scene={scene} />
      {table === undefined ? (
        <p className="note">{t('writing.titleSlideHint')}</p>
      ) : (
        <LessonTextField
          label={t('writing.table', { most: MAX_TABLE_ROWS })}
          hint={t('writing.tableHint')}
          value={table.join('\n')}
          onType={(text) =>
            updateDraftScene(key, { table: splitLines(text, MAX_TABLE_ROWS) }, 'table')
          }
        />
      )}
      <SayField scene={scene} />
      <NotesField scene={scene} />
      <DeleteSceneButton sceneKey={key} />
    </div>
  );
}

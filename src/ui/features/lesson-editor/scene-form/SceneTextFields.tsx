/** The texts that scenes with and without a run have in common. */
import type { ReactNode } from 'react';
import { MAX_LABEL_CODE_POINTS, MAX_NOTES_CODE_POINTS } from '../../../../scenario/limits';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { sanitizeSingleLineText } from '../drafts/lessonDraft';
import { LessonTextField } from './LessonTextField';
import { useEditorTexts } from './useEditorTexts';

interface Props {
  readonly scene: DraftScene;
}

export function SectionField({ scene: { key, part } }: Props): ReactNode {
  const { t } = useEditorTexts();
  if (part === undefined) return null;
  return (
    <LessonTextField
      singleLine
      label={t('writing.section')}
      value={part}
      maxLength={MAX_LABEL_CODE_POINTS}
      onType={(text) =>
        updateDraftScene(key, { part: sanitizeSingleLineText(text, MAX_LABEL_CODE_POINTS) }, 'part')
      }
    />
  );
}

export function SayField({ scene: { key, say = '' } }: Props): ReactNode {
  const { t } = useEditorTexts();
  return (
    <LessonTextField
      label={t('writing.say')}
      value={say}
      onType={(text) => updateDraftScene(key, { say: text }, 'say')}
    />
  );
}

export function NotesField({ scene: { key, notes = '' } }: Props): ReactNode {
  const { t } = useEditorTexts();
  return (
    <LessonTextField
      label={t('writing.notes')}
      value={notes}
      maxLength={MAX_NOTES_CODE_POINTS}
      onType={(text) => updateDraftScene(key, { notes: text }, 'notes')}
    />
  );
}

/** The optional short versions of a scene's texts, which an audience sees in presentation mode. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import type { AnswerOption, LessonQuestion } from '../../../../lessons';
import { getOptionLetter } from '../../../../lessons/answerOptionLetters';
import { buildOpeningSlide, countSlideWords } from '../../../../lessons/slides';
import { MAX_PRESENTED_WORDS } from '../../../../lib/wordLimit';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { LessonTextField } from './LessonTextField';
import { useEditorTexts } from './useEditorTexts';

export function ShortTextFields({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useEditorTexts();
  const { key, shortSay = '', ask } = scene;
  // Whoever edits a copied scene must see that it has a second version.
  const [isOpen, setOpen] = useState(shortSay !== '');
  const count = countSlideWords(buildOpeningSlide(scene, String));
  return (
    <details
      className="disclosure writing__topic"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{t('writing.short', { count })}</summary>
      {isOpen && (
        <div className="stack stack--loose scene__form">
          <p className="note">{t('writing.shortHint', { limit: MAX_PRESENTED_WORDS })}</p>
          <LessonTextField
            label={t('writing.shortSay')}
            value={shortSay}
            onType={(text) => updateDraftScene(key, { shortSay: text }, 'shortSay')}
          />
          {ask && (
            <QuestionFields
              ask={ask}
              onChange={(next) => updateDraftScene(key, { ask: next }, 'ask')}
            />
          )}
        </div>
      )}
    </details>
  );
}

interface QuestionFieldsProps {
  readonly ask: LessonQuestion;
  readonly onChange: (ask: LessonQuestion) => void;
}

function QuestionFields({ ask, onChange }: QuestionFieldsProps): ReactNode {
  const { t } = useEditorTexts();
  return (
    <>
      <LessonTextField
        singleLine
        label={t('writing.shortAsk')}
        value={ask.shortText ?? ''}
        onType={(shortText) => onChange({ ...ask, shortText })}
      />
      {ask.options === undefined ? (
        <LessonTextField
          label={t('writing.shortBecause')}
          value={ask.shortBecause ?? ''}
          onType={(shortBecause) => onChange({ ...ask, shortBecause })}
        />
      ) : (
        ask.options.map((option, index) => {
          const letter = getOptionLetter(index);
          const change = (texts: Partial<AnswerOption>): void =>
            onChange({ ...ask, options: ask.options.with(index, { ...option, ...texts }) });
          return (
            <div key={index} className="stack">
              <LessonTextField
                singleLine
                label={t('writing.shortOption', { letter })}
                placeholder={option.text}
                value={option.shortText ?? ''}
                onType={(shortText) => change({ shortText })}
              />
              {option.right !== false && (
                <LessonTextField
                  label={t('writing.shortOptionBecause', { letter })}
                  value={option.shortBecause ?? ''}
                  onType={(shortBecause) => change({ shortBecause })}
                />
              )}
            </div>
          );
        })
      )}
    </>
  );
}

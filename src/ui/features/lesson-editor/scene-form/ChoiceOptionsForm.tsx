/**
 * Edits the options of a multiple-choice question. The author ticks the correct one, or gives each a
 * condition, in which case the simulation shows immediately which one is correct.
 */
import { Check, ChevronDown, ChevronRight, Minus, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AnswerOption, ChoiceQuestion } from '../../../../lessons';
import { MAX_ANSWER_OPTIONS } from '../../../../lessons/limits';
import { Button } from '../../../components/Button';
import { Checkbox, Radio } from '../../../components/forms/Checkbox';
import { getNewLeaderCondition } from '../drafts/suggestExercises';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import { changeQuestion } from './exerciseActions';
import { LessonTextField } from './LessonTextField';
import { PlaceholderPreview } from './PlaceholderPreview';
import { SceneGoalField } from './SceneGoalField';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady, useAnswerOptionCorrectness } from './useScenePreview';

export const BLANK_OPTIONS: readonly AnswerOption[] = [true, false].map((right) => ({
  text: '',
  right,
}));

interface Props {
  readonly scene: string;
  readonly ask: ChoiceQuestion;
  readonly preview: ScenePreviewResult | null;
  readonly hasRun?: boolean;
}

export function ChoiceOptionsForm({ scene, ask, preview, hasRun = true }: Props): ReactNode {
  const { t } = useTranslation();
  const { options } = ask;
  const right = useAnswerOptionCorrectness(preview, ask);
  const count = right?.filter(Boolean).length ?? 1;
  const isManual = options.every((option) => typeof option.right === 'boolean');
  const change = (next: readonly AnswerOption[], isTyped = false): void =>
    updateDraftScene(scene, { ask: { ...ask, options: next } }, isTyped ? 'ask' : undefined);
  const tick = (list: readonly AnswerOption[], ticked: number): void =>
    change(list.map((option, at) => ({ ...option, right: at === ticked })));
  const remove = (at: number): void => {
    const rest = options.toSpliced(at, 1);
    if (isManual && options[at]?.right === true) tick(rest, 0);
    else change(rest);
  };
  const newGoal = isPreviewReady(preview)
    ? getNewLeaderCondition(preview)
    : ({ when: 'seated' } as const);
  const setConditions = (isOn: boolean): void => {
    if (isOn)
      void changeQuestion(scene, {
        ...ask,
        options: options.map((option, at) => ({
          ...option,
          right: at === 0 ? newGoal : { not: newGoal },
        })),
      });
    else tick(options, Math.max(0, right?.indexOf(true) ?? 0));
  };
  const statusKey = { 0: 'writing.noneRight', 1: 'writing.oneRight' }[count] ?? 'writing.manyRight';
  return (
    <>
      <ol className="stack">
        {options.map((option, at) => (
          <AnswerSection
            key={at}
            scene={scene}
            number={at + 1}
            option={option}
            isRight={right?.[at] ?? null}
            preview={preview}
            onChange={(next, isTyped) => change(options.with(at, { ...option, ...next }), isTyped)}
            onTick={isManual ? () => tick(options, at) : null}
            onRemove={options.length > 2 ? () => remove(at) : null}
          />
        ))}
      </ol>
      <p className={count === 1 ? 'note' : 'error-text'} role="status">
        {t(isManual ? 'writing.tickHint' : statusKey, { count })}
      </p>
      {options.length < MAX_ANSWER_OPTIONS && (
        <Button
          icon={Plus}
          onPress={() => change([...options, { text: '', right: isManual ? false : newGoal }])}
        >
          {t('writing.addAnswer')}
        </Button>
      )}
      {hasRun && (
        <Checkbox label={t('writing.useConditions')} checked={!isManual} onChange={setConditions} />
      )}
    </>
  );
}

interface AnswerProps {
  /** The key of the lesson scene being edited. */
  readonly scene: string;
  readonly number: number;
  readonly option: AnswerOption;
  /** Whether this answer is correct, or null if that is not known yet. */
  readonly isRight: boolean | null;
  readonly preview: ScenePreviewResult | null;
  readonly onChange: (next: Partial<AnswerOption>, isTyped?: boolean) => void;
  /** Marks this answer as the correct one. Null if conditions decide. */
  readonly onTick: (() => void) | null;
  /** Removes this answer. Null if the question already has the minimum number of answers. */
  readonly onRemove: (() => void) | null;
}

function AnswerSection({
  scene,
  number,
  option,
  isRight,
  preview,
  onChange,
  onTick,
  onRemove,
}: AnswerProps): ReactNode {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const Mark = isRight === true ? Check : Minus;
  return (
    <li>
      <div className="writing__answer">
        {onTick !== null ? (
          <Radio
            className="writing__mark"
            label={option.right === true && t('writing.right')}
            name={`${scene}-correct`}
            aria-label={t('writing.tick', { number })}
            checked={option.right === true}
            onChange={onTick}
          />
        ) : (
          <span className="writing__mark" data-right={isRight === true}>
            {isRight !== null && (
              <>
                <Mark size={16} aria-hidden />
                <span>{t(isRight ? 'writing.right' : 'writing.wrong')}</span>
              </>
            )}
          </span>
        )}
        <LessonTextField
          singleLine
          hideLabel
          label={t('writing.answer', { number })}
          placeholder={t('writing.answer', { number })}
          value={option.text}
          onType={(text) => onChange({ text }, true)}
        />
        <Button
          label={t(onTick === null ? 'writing.details' : 'writing.answerDetails', { number })}
          icon={isOpen ? ChevronDown : ChevronRight}
          iconSize={16}
          expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        />
      </div>
      {isOpen && (
        <div className="stack stack--loose writing__details">
          {typeof option.right === 'object' && (
            <SceneGoalField
              scene={scene}
              label={t('writing.rightIf')}
              goal={option.right}
              preview={preview}
              onChange={(right) => onChange({ right }, false)}
            />
          )}
          <LessonTextField
            label={t('writing.because')}
            value={option.because ?? ''}
            onType={(because) => onChange({ because }, true)}
          />
          <PlaceholderPreview text={option.because ?? ''} preview={preview} />
          <Button
            disabledReason={onRemove === null ? t('writing.twoAnswers') : null}
            onPress={() => onRemove?.()}
          >
            {t('writing.removeAnswer')}
          </Button>
        </div>
      )}
    </li>
  );
}

/**
 * Edits a scene's question, its answers and the condition that makes each answer correct. The
 * simulation shows immediately which answer is correct.
 */
import { Check, ChevronDown, ChevronRight, Minus, Plus, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Option, Question } from '../../../lessons';
import { OPTIONS_MAX } from '../../../lessons/limits';
import { ABOUT_POINTS_MAX } from '../../../scenario/limits';
import { Press } from '../../components/Press';
import { removeExercise } from './edits';
import { describeNewLeader } from './ready';
import { changeScene, desk } from './ourDesk';
import { Field } from './Field';
import { Filled } from './Filled';
import { GoalPlace } from './GoalPlace';
import type { Seen } from './useAhead';
import { isPlayed, useRight } from './useAhead';

interface Props {
  readonly scene: string;
  readonly ask: Question;
  readonly seen: Seen | null;
}

export function AskForm({ scene, ask, seen }: Props): ReactNode {
  const { t } = useTranslation();
  const { text, options } = ask;
  const right = useRight(seen, ask);
  const count = right?.filter(Boolean).length ?? 1;
  const change = (next: Partial<Question>, isTyped = false): void =>
    changeScene(scene, { ask: { ...ask, ...next } }, isTyped ? 'ask' : undefined);
  const changeOption = (at: number, next: Partial<Option>, isTyped = true): void =>
    change(
      { options: options.map((one, index) => (index === at ? { ...one, ...next } : one)) },
      isTyped,
    );
  const newGoal = isPlayed(seen) ? describeNewLeader(seen) : ({ when: 'seated' } as const);
  const said = { 0: 'writing.noneRight', 1: 'writing.oneRight' }[count] ?? 'writing.manyRight';
  return (
    <section className="writing__ask">
      <Field
        label={t('writing.question')}
        value={text}
        most={ABOUT_POINTS_MAX}
        onType={(words) => change({ text: words }, true)}
      />
      <ol className="writing__answers">
        {options.map((option, at) => (
          <AnswerPart
            key={at}
            scene={scene}
            number={at + 1}
            option={option}
            isRight={right?.[at] ?? null}
            seen={seen}
            onChange={(next, isTyped) => changeOption(at, next, isTyped)}
            onRemove={
              options.length > 2
                ? () => change({ options: options.filter((_, index) => index !== at) })
                : null
            }
          />
        ))}
      </ol>
      <p className={count === 1 ? 'writing__said' : 'writing__wrong'} role="status">
        {t(said, { count })}
      </p>
      <div className="writing__row">
        {options.length < OPTIONS_MAX && (
          <Press
            className="writing__quiet"
            label={t('writing.addAnswer')}
            icon={Plus}
            iconSize={16}
            onPress={() =>
              change({ options: [...options, { text: '', right: newGoal, because: '' }] })
            }
          >
            {t('writing.addAnswer')}
          </Press>
        )}
        <Press
          className="writing__quiet"
          label={t('writing.removeQuestion')}
          icon={Trash2}
          iconSize={16}
          onPress={() => desk.change(removeExercise(scene, 'ask'))}
        >
          {t('writing.removeQuestion')}
        </Press>
      </div>
    </section>
  );
}

interface AnswerProps {
  /** The scene's `key`. */
  readonly scene: string;
  readonly number: number;
  readonly option: Option;
  /** Null if correctness is not known yet. */
  readonly isRight: boolean | null;
  readonly seen: Seen | null;
  readonly onChange: (next: Partial<Option>, isTyped?: boolean) => void;
  /** Null if the question is already at its minimum number of answers. */
  readonly onRemove: (() => void) | null;
}

function AnswerPart({
  scene,
  number,
  option,
  isRight,
  seen,
  onChange,
  onRemove,
}: AnswerProps): ReactNode {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const Mark = isRight === true ? Check : Minus;
  return (
    <li>
      <div className="writing__answer">
        <span className="writing__mark" data-right={isRight === true}>
          {isRight !== null && (
            <>
              <Mark size={16} aria-hidden />
              <span>{t(isRight ? 'writing.right' : 'writing.wrong')}</span>
            </>
          )}
        </span>
        <Field
          short
          plain
          label={t('writing.answer', { number })}
          placeholder={t('writing.answer', { number })}
          value={option.text}
          most={ABOUT_POINTS_MAX}
          onType={(text) => onChange({ text }, true)}
        />
        <Press
          label={t('writing.details', { number })}
          icon={isOpen ? ChevronDown : ChevronRight}
          iconSize={16}
          expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        />
      </div>
      {isOpen && (
        <div className="writing__details">
          <GoalPlace
            scene={scene}
            label={t('writing.rightIf')}
            goal={option.right}
            seen={seen}
            onChange={(right) => onChange({ right }, false)}
          />
          <Field
            label={t('writing.because')}
            value={option.because}
            most={ABOUT_POINTS_MAX}
            onType={(because) => onChange({ because }, true)}
          />
          <Filled text={option.because} seen={seen} />
          <Press
            className="writing__quiet"
            label={t('writing.removeAnswer')}
            reason={onRemove === null ? t('writing.twoAnswers') : null}
            onPress={() => onRemove?.()}
          >
            {t('writing.removeAnswer')}
          </Press>
        </div>
      )}
    </li>
  );
}

/** The input for an answer: a number, one node, a set of nodes, or one of the author's options. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonQuestion, QuestionResponse, SceneDryRun } from '../../../../lessons';
import { getQuestionType, listOfferedNodes, parseResponse } from '../../../../lessons';
import { getOptionLetter } from '../../../../lessons/answerOptionLetters';
import { LessonText } from './LessonText';
import { Checkbox } from '../../../components/forms/Checkbox';
import { TextField } from '../../../components/forms/TextField';
import { useKeptState } from '../../../lib/useKeptState';
import { useFigureAsInput } from './nodeClicks';
import './answerField.css';

interface Props {
  readonly run: SceneDryRun;
  readonly ask: LessonQuestion;
  /** Null while the question is unanswered, or the typed text is not a number. */
  readonly value: QuestionResponse | null;
  readonly onChange: (value: QuestionResponse | null) => void;
}

const FIELDS = { number: NumberField, node: NodeField, nodes: NodeSetField, choice: ChoiceField };

/** The question's text must have the ID `lesson-ask`. */
export function AnswerField(props: Props): ReactNode {
  useFigureAsInput();
  const Field = FIELDS[getQuestionType(props.ask)];
  return <Field {...props} />;
}

const typedTexts = new WeakMap<object, string>();

function NumberField({ run, value, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const [text, setText] = useKeptState(
    typedTexts,
    run,
    value?.type === 'number' ? String(value.value) : '',
  );
  const parsed = parseResponse(text, run.scene);
  // The answer can also change in another tab.
  const number = value?.type === 'number' ? value.value : null;
  const [lastNumber, setLastNumber] = useState<number | null>();
  if (number !== lastNumber) {
    setLastNumber(number);
    if (number !== (parsed.ok ? parsed.value.value : null)) setText(String(number ?? ''));
  }
  // A half-typed decimal such as "2," is not an error yet.
  const problem = parsed.ok || /^\s*(\d*[.,])?$/.test(text) ? undefined : parsed.problems[0];
  return (
    <TextField
      label={t('lesson.enterNumber')}
      className="answer-field"
      inputMode="decimal"
      autoComplete="off"
      aria-describedby="lesson-ask"
      error={problem && `${problem.problem} ${problem.hint}`}
      value={text}
      onChange={(next) => {
        setText(next);
        const typed = parseResponse(next, run.scene);
        onChange(typed.ok ? typed.value : null);
      }}
    />
  );
}

interface OptionProps {
  readonly type: 'radio' | 'checkbox';
  /** The node that the option stands for. */
  readonly value?: string | undefined;
  readonly checked: boolean;
  readonly onChange: () => void;
  readonly children: ReactNode;
}

function Option({ children, ...input }: OptionProps): ReactNode {
  return (
    <Checkbox
      {...input}
      className="answer-field__option"
      name="answer"
      label={
        <span dir="auto" translate={input.value === undefined ? undefined : 'no'}>
          {children}
        </span>
      }
    />
  );
}

interface GroupProps {
  readonly instruction: string;
  readonly isList?: boolean;
  readonly children: ReactNode;
}

function OptionGroup({ instruction, isList = false, children }: GroupProps): ReactNode {
  return (
    <fieldset className="answer-field" aria-describedby="lesson-ask">
      <legend>{instruction}</legend>
      <div className="answer-field__options" data-list={isList}>
        {children}
      </div>
    </fieldset>
  );
}

function NodeField({ run, value, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <OptionGroup instruction={t('lesson.chooseNode')}>
      {[...listOfferedNodes(run), null].map((node) => (
        <Option
          key={node}
          value={node ?? undefined}
          type="radio"
          checked={value?.type === 'node' && value.value === node}
          onChange={() => onChange({ type: 'node', value: node })}
        >
          {node ?? t('lesson.noNode')}
        </Option>
      ))}
    </OptionGroup>
  );
}

/** The empty set has its own checkbox, so that it differs from no answer. */
function NodeSetField({ run, value, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const nodes = listOfferedNodes(run);
  const selected = value?.type === 'nodes' ? value.value : null;
  const isSelected = (node: string): boolean => selected?.includes(node) === true;
  const isEmptySet = selected?.length === 0;
  const toggle = (toggled: string): void => {
    const next = nodes.filter((node) => isSelected(node) !== (node === toggled));
    onChange(next.length === 0 ? null : { type: 'nodes', value: next });
  };
  return (
    <OptionGroup instruction={t('lesson.chooseNodes')}>
      {nodes.map((node) => (
        <Option
          key={node}
          value={node}
          type="checkbox"
          checked={isSelected(node)}
          onChange={() => toggle(node)}
        >
          {node}
        </Option>
      ))}
      <Option
        type="checkbox"
        checked={isEmptySet}
        onChange={() => onChange(isEmptySet ? null : { type: 'nodes', value: [] })}
      >
        {t('lesson.noNode')}
      </Option>
    </OptionGroup>
  );
}

function ChoiceField({ run, ask, value, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <OptionGroup instruction={t('lesson.chooseOption')} isList>
      {ask.options?.map(({ text }, index) => (
        <Option
          key={index}
          type="radio"
          checked={value?.type === 'choice' && value.value === index}
          onChange={() => onChange({ type: 'choice', value: index })}
        >
          <strong>{getOptionLetter(index)}.</strong> <LessonText noGlossary text={run.fill(text)} />
        </Option>
      ))}
    </OptionGroup>
  );
}

/**
 * A scene's question. Shows the options and, after the scene has played, the correct answer with
 * its explanation. A wrong answer also gets an explanation and a link to the relevant scene.
 */
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Option, Question, Rehearsal } from '../../../lessons';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { answer, reveal, toScene } from './conductor';
import type { Standing } from '../../state/stores/lessonStore';
import { PlayOn } from './PlayOn';
import { Prose } from './Prose';

interface Props {
  readonly standing: Standing;
  readonly run: Rehearsal;
  readonly ask: Question;
}

export function SceneQuestion({ standing, run, ask }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { phase, chosen, revealed } = standing;
  return (
    <>
      <p dir="auto" className="lesson__ask" id="lesson-ask">
        <Prose text={run.fill(ask.text)} />
      </p>
      {phase === 'stands' && <Options run={run} options={ask.options} />}
      {phase === 'plays' && (
        <>
          {chosen !== null && (
            <p dir="auto" className="lesson__chosen">
              <Prose text={run.fill(ask.options[chosen]?.text ?? '')} />
            </p>
          )}
          <PlayOn label={t('lesson.goOn')} />
        </>
      )}
      {phase === 'seen' && !revealed && (
        <Press
          className="button--strong"
          label={t('lesson.reveal')}
          onPress={() => reveal(app, true)}
        >
          {t('lesson.reveal')}
        </Press>
      )}
      <div role="status">
        {phase === 'seen' && revealed && <Feedback standing={standing} run={run} ask={ask} />}
      </div>
    </>
  );
}

function Options({ run, options }: Pick<Props, 'run'> & Pick<Question, 'options'>): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  return (
    <>
      <ol className="lesson__options" aria-labelledby="lesson-ask" aria-describedby="lesson-say">
        {options.map(({ text }, index) => (
          <li key={index}>
            <button
              dir="auto"
              type="button"
              className="lesson__option"
              data-option
              aria-keyshortcuts={String(index + 1)}
              onClick={() => void answer(app, index)}
            >
              <span className="lesson__number" aria-hidden>
                {index + 1}
              </span>
              <span>
                <Prose still text={run.fill(text)} />
              </span>
            </button>
          </li>
        ))}
      </ol>
      <p className="lesson__quiet">{t('lesson.choose')}</p>
    </>
  );
}

function Feedback({ standing: { at, chosen }, run, ask }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  useTick();
  const right = run.options.findIndex(({ met }) => met);
  const isRight = chosen === right;
  const isChanged = session.commands.some(({ origin }) => origin === 'hand');
  const answered = chosen === null ? undefined : ask.options[chosen];
  const truth = ask.options[right];
  return (
    <>
      {chosen !== null && (
        <p className="lesson__verdict" data-right={isRight}>
          {isRight && <Check size={20} aria-hidden />}
          {t(isRight ? 'lesson.right' : 'lesson.wrong')}
        </p>
      )}
      {truth !== undefined && <Because run={run} option={truth} at={at} />}
      {!isRight && answered !== undefined && (
        <Because run={run} option={answered} at={at} isChosen />
      )}
      {isChanged && <p className="lesson__quiet">{t('lesson.changed')}</p>}
    </>
  );
}

interface BecauseProps {
  readonly run: Rehearsal;
  readonly option: Option;
  readonly at: number;
  readonly isChosen?: boolean;
}

/** Explains why an option is right or wrong, with a link to the scene that covers it. */
function Because({ run, option, at, isChosen = false }: BecauseProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { text, because, see } = option;
  const scenes = app.stores.lesson.getState().standing?.loaded.lesson.scenes ?? [];
  const explains = see === undefined ? -1 : scenes.findIndex(({ title }) => title === see);
  const words = run.fill(text);
  return (
    <div className="lesson__because" data-chosen={isChosen}>
      <p dir="auto">
        <strong>{isChosen ? t('lesson.chosen', { option: words }) : words}</strong>
      </p>
      <p dir="auto">
        <Prose text={run.fill(because)} />
      </p>
      {explains >= 0 && explains !== at && (
        <Press
          className="lesson__see"
          label={t('lesson.see', { title: see })}
          onPress={() => toScene(app, explains, at)}
        >
          {t('lesson.see', { title: see })}
        </Press>
      )}
    </div>
  );
}

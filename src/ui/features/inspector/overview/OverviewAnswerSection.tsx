/**
 * The Overview's section on an exercise. Until the run ends, it shows only the question, the box for a student's
 * answer and the counts so far, so that stepping through the election does not reveal the answer.
 */
import { CircleDashed, Crown, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../../i18n/formatNumber';
import { ROUND_US } from '../../../../narration/rounds/rounds';
import {
  describeAnswerEnd,
  describeAnswerTime,
  describeAdoptedWinner,
  describeElections,
  explainResult,
  formatOutcome,
  getResultState,
} from '../../../../session/exercises/describeAnswer';
import { formatAttemptSuffix } from '../../../../session/exercises/exerciseElections';
import {
  describeRunArrivalOrder,
  formatNodes,
  formatNodesInSentence,
  listInitiators,
} from '../../../../session/exercises/describeExercise';
import type {
  ConventionInForce,
  ExerciseAnswer,
  ExerciseProgress,
} from '../../../../session/exercises/exerciseAnswer';
import { getExerciseProgress } from '../../../../session/exercises/exerciseAnswer';
import { findDefinition } from '../../../../scenario/exercise/definitions';
import { getTimeUnit } from '../../../../scenario/displayUnit';
import { describeOverwrittenEntries } from '../../../../session/logs/overwrittenEntries';
import { Button } from '../../../components/Button';
import { createLazyComponent } from '../../../components/createLazyComponent';
import { LazyBoundary } from '../../../components/LazyBoundary';
import { Select } from '../../../components/forms/Select';
import { seekToAnswer, switchConvention } from '../../../state/actions/exerciseActions';
import { useApp, useSessionTick, useGuide } from '../../../state/context/appContext';
import { useComparison } from '../../../state/context/currentMode';
import { pageStore } from '../../../state/stores/globalUiStore';
import { ActionButton } from '../../actions/ActionButton';
import { describeQuestion } from './describeQuestion';
import { ExerciseLogAnswer } from './ExerciseLogAnswer';
import { hasInitialLogs, PossibleWinners } from './ExerciseVotes';
import { NamesakeAnswers, VariantSelect } from './VariantSelect';
import { useTimeFormatter } from '../../../../i18n/initTranslations';
import './overviewAnswer.css';

const ExerciseAttempt = createLazyComponent(
  async () => (await import('../../lesson/exercise/ExerciseAttempt')).ExerciseAttempt,
);

/** `children` follow the answer, above its conventions. */
export function OverviewAnswer({ children }: { readonly children?: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, controls } = app;
  useSessionTick();
  const isInLesson = useGuide(({ ownsRun }) => ownsRun);
  // Switching reopens the run, which would leave a lesson's scene or end a comparison.
  const isFixed = useComparison() !== null || isInLesson;
  const isProjected = useGuide((guide) => guide.isProjected);
  const progress = getExerciseProgress(session);
  if (progress === null) return null;
  const { answer, counts } = progress;
  const label = t(answer === null ? 'exerciseAnswer.show' : 'exerciseAnswer.restart');
  return (
    <section className="exercise-answer" aria-label={t('exerciseAnswer.region')}>
      {answer === null ? <Question isInLesson={isInLesson} /> : <Outcome answer={answer} />}
      {/* One button serves both states, so that it keeps the keyboard focus. */}
      <div className="exercise-answer__actions">
        <Button
          variant="outlined"
          onPress={() => (answer === null ? seekToAnswer(app) : controls.toStart())}
        >
          {label}
        </Button>
        {!isInLesson && (
          <ActionButton
            action="exercise"
            label={t('exerciseAnswer.edit')}
            showLabel
            variant="outlined"
            className="exercise-answer__edit"
            onPress={() => pageStore.setState({ dialog: 'editExercise' })}
          />
        )}
        {!isInLesson && answer !== null && (
          <ActionButton action="solution" showLabel variant="outlined" />
        )}
      </div>
      {!isFixed && !isProjected && (
        <LazyBoundary>
          <ExerciseAttempt isSolved={answer !== null} />
        </LazyBoundary>
      )}
      {answer !== null && <Elections answer={answer} />}
      {!counts.isOnlyAboutLog && <Counts {...progress} />}
      {answer !== null && !answer.isOnlyAboutLog && <TimeNote answer={answer} />}
      <ExerciseLogAnswer {...progress} />
      <VariantSelect isDisabled={isFixed} />
      {answer !== null && !isFixed && <NamesakeAnswers answer={answer} />}
      <ArrivalOrderNote />
      {children}
      <Conventions conventions={counts.conventions} isDisabled={isFixed} />
    </section>
  );
}

/** The messages are counted only while the section is open. */
export function CollapsedAnswer(): ReactNode {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="disclosure" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <h3>{t('exerciseAnswer.collapsed')}</h3>
      </summary>
      {isOpen && <OverviewAnswer />}
    </details>
  );
}

function Question({ isInLesson }: { readonly isInLesson: boolean }): ReactNode {
  const { t } = useTranslation();
  const { scenario, algorithm } = useApp().session;
  // A lesson asks its own question.
  const question = useMemo(
    () => (isInLesson ? null : describeQuestion(scenario, algorithm)),
    [isInLesson, scenario, algorithm],
  );
  return (
    <div className="exercise-answer__question">
      <h3 dir="auto">{scenario.name ?? t('exerciseAnswer.question')}</h3>
      <p dir="auto">{question ?? t('exerciseAnswer.hint')}</p>
    </div>
  );
}

const RESULT_STYLES = {
  leader: { state: 'one', Icon: Crown },
  conflict: { state: 'split', Icon: TriangleAlert },
  none: { state: 'none', Icon: CircleDashed },
} as const;

function Outcome({ answer }: { readonly answer: ExerciseAnswer }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { winner, votes, isFinal } = answer;
  const logOutcome = describeOverwrittenEntries(session).join(' ');
  const remarks = [describeAdoptedWinner(session, answer), explainResult(session, answer)];
  const variant = findDefinition(session.scenario)?.namesake?.name;
  const { state, Icon } = RESULT_STYLES[getResultState(answer)];
  // The reason already names the voters of a single losing candidate.
  const shownVotes = winner === null && votes.length === 1 ? [] : votes;
  return (
    <div className="overview__leader" data-state={state}>
      <Icon size={22} aria-hidden />
      <div>
        <h3>{formatOutcome(answer)}</h3>
        {variant !== undefined && <p>{t('exerciseAnswer.variantName', { variant })}</p>}
        <Initiators />
        {remarks.map((text) => text !== '' && <p key={text}>{text}</p>)}
        {shownVotes.map(({ candidate, voters }) => (
          <p key={candidate}>
            {t(voters.length === 0 ? 'exerciseAnswer.noVotes' : 'exerciseAnswer.votes', {
              candidate: formatNodesInSentence(session, [candidate]),
              attempt: formatAttemptSuffix(session, candidate),
              voters: formatNodes(session, voters),
            })}
          </p>
        ))}
        {hasInitialLogs(session) && <PossibleWinners />}
        {logOutcome !== '' && <p>{logOutcome}</p>}
        {!isFinal && <p>{describeAnswerEnd(session, answer) || t('exerciseAnswer.incomplete')}</p>}
      </div>
    </div>
  );
}

function Initiators(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const starters = listInitiators(session);
  const count = starters.length;
  if (count === 0) return null;
  return (
    <p>
      {count > 2 && count === session.world.ids.length
        ? t('exerciseAnswer.allInitiators')
        : t('exerciseAnswer.initiators', { count, nodes: starters.join(', ') })}
    </p>
  );
}

function Elections({ answer }: { readonly answer: ExerciseAnswer }): ReactNode {
  return describeElections(useApp().session, answer).map((text) => (
    <p key={text} className="exercise-answer__election">
      {text}
    </p>
  ));
}

function ArrivalOrderNote(): ReactNode {
  const rule = describeRunArrivalOrder(useApp().session);
  return rule && <p className="exercise-answer__note">{rule}</p>;
}

function Counts({ answer, counts, time }: ExerciseProgress): ReactNode {
  const { messages, total, uncounted, otherMessages } = counts;
  const isFinal = answer !== null;
  const unit = getTimeUnit(useApp().session.scenario);
  const { t, i18n } = useTranslation();
  const format = (count: number): string => formatNumber(count, 0, i18n.language);
  const title = t(isFinal ? 'exerciseAnswer.messages' : 'exerciseAnswer.messagesSoFar');
  const leftOut = [
    ...(uncounted > 0 ? [t('exerciseAnswer.toCrashed', { count: uncounted })] : []),
    ...otherMessages.map(({ type, count }) => `${format(count)}\u00a0${type}`),
  ];
  return (
    <>
      <table className="overview__counts" aria-label={title}>
        <tbody>
          <tr className="overview__total">
            <th scope="row">{title}</th>
            <td>{format(total)}</td>
          </tr>
          {messages.map(({ type, count }) => (
            <tr key={type}>
              <th scope="row">{type}</th>
              <td>{format(count)}</td>
            </tr>
          ))}
          {leftOut.length > 0 && (
            <tr>
              <td colSpan={2} className="exercise-answer__note">
                {t('exerciseAnswer.uncounted', { list: leftOut.join(', ') })}
              </td>
            </tr>
          )}
          <tr className="overview__total">
            <th scope="row">
              {t(isFinal ? 'exerciseAnswer.time' : 'exerciseAnswer.timeSoFar', {
                unit,
                context: unit,
              })}
            </th>
            <td>{formatNumber(time, 3, i18n.language)}</td>
          </tr>
        </tbody>
      </table>
    </>
  );
}

/** Says what the time measures, and explains a different time on the leader bar. */
function TimeNote({ answer }: { readonly answer: ExerciseAnswer }): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session } = useApp();
  const { winner, duration } = answer;
  const { statusChanges } = session;
  const before = statusChanges.findLastIndex(
    ({ working, conflicting }) => working !== winner || conflicting.length > 0,
  );
  const fromUs = statusChanges[before + 1]?.us ?? 0;
  const differs = winner !== null && fromUs > 0 && fromUs !== duration * ROUND_US;
  return (
    <p className="exercise-answer__note">
      {describeAnswerTime(session, answer)}{' '}
      {differs &&
        t('exerciseAnswer.leadsFrom', {
          node: formatNodesInSentence(session, [winner]),
          time: times.instant(fromUs),
        })}
    </p>
  );
}

function Conventions(props: {
  readonly conventions: readonly ConventionInForce[];
  readonly isDisabled: boolean;
}): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  if (props.conventions.length === 0) return null;
  return (
    <fieldset className="exercise-answer__conventions">
      <legend>{t('exerciseAnswer.conventions')}</legend>
      {props.conventions.map((convention) =>
        convention.options.length === 1 ? (
          <p key={convention.id}>
            {convention.label}: {convention.valueLabel}
          </p>
        ) : (
          <Select
            key={convention.id}
            label={convention.label}
            layout="row"
            isDisabled={props.isDisabled}
            value={convention.value}
            options={convention.options}
            onChange={(value) => void switchConvention(app, convention, value)}
          />
        ),
      )}
    </fieldset>
  );
}

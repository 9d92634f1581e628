/**
 * The "How did this happen?" panel: what was violated, why that was possible, and the steps that led
 * to it. Everything is derived from the run, so a shared link shows the same explanation.
 */
import { Bug, CircleAlert, Columns2, RotateCcw, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { BugDescription } from '../../../engine/protocol';
import { findExplainedViolation } from '../../../fuzz/search/findExplainedViolation';
import type { FoundViolation } from '../../../fuzz/search/types';
import { counterexampleTexts } from '../../../i18n/en/counterexample';
import { logGridTexts } from '../../../i18n/en/logGrid';
import { whatIfTexts } from '../../../i18n/en/whatIf';
import { formatTime } from '../../../i18n/formatNumbersAndTimes';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { listClockDrifts } from '../../../narration/clockDriftAtViolation';
import { isAboutLogs } from '../../../narration/logChangeSteps';
import { formatPhrase } from '../../../narration/phraseFormat';
import type { ViolationStep } from '../../../narration/violationSteps';
import { listViolationSteps } from '../../../narration/violationSteps';
import { getLoadedProperties } from '../../../properties/registry';
import { readLogGrid } from '../../../session/logGrid';
import { Button } from '../../components/Button';
import { usePhraseFormatter } from '../../lib/translateCaptions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { GlossaryText } from '../glossary/GlossaryText';
import { LogGridTable } from '../inspector/LogGridTable';
import { RuleChange } from '../inspector/RuleChange';
import { compareWithCorrectAlgorithm } from '../what-if/bugActions';
import { showStepsInTimeline } from './showStepsInTimeline';
import '../inspector/logGrid.css';
import './violationPanel.css';

registerUiTranslations({ ...counterexampleTexts, ...logGridTexts, ...whatIfTexts });

const STEP_ICONS = { fault: Zap, bug: Bug } as const;

export interface Explanation<Violation = Pick<FoundViolation, 'event' | 'atMs' | 'explanation'>> {
  readonly violation: Violation;
  readonly steps: readonly ViolationStep[];
}

export function ViolationPanel(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useSessionTick();
  const property = useStore(stores.view, (state) => state.explained);
  const [shown, setShown] = useState<{
    revision: number;
    found: Explanation<FoundViolation> | null;
  } | null>(null);
  const { revision, scenario } = session;
  useEffect(() => {
    const violation = findExplainedViolation(session, property);
    const found = violation && {
      violation,
      steps: listViolationSteps(session, { ...violation, why: violation.explanation }),
    };
    setShown({ revision, found });
    return found === null ? undefined : showStepsInTimeline(app, found.steps, found.violation);
  }, [app, session, property, revision, scenario]);
  if (shown?.revision !== revision) return null;
  if (shown.found === null) return <p>{t('violation.none', { property })}</p>;
  return (
    <div className="violation">
      <Summary violation={shown.found.violation} />
      {isAboutLogs(session, shown.found.violation.explanation) && <Logs />}
      <StepList {...shown.found} />
      <ClockDrifts violation={shown.found.violation} />
      <Actions />
      <p className="violation__property">
        <GlossaryText
          text={t('violation.property', { property, claim: shown.found.violation.claim })}
        />
      </p>
    </div>
  );
}

/** Says what happened, and whether a bug or a broken assumption made it possible. */
function Summary({ violation }: { readonly violation: FoundViolation }): ReactNode {
  const { t } = useTranslation();
  const { algorithm } = useApp().session;
  const { bug } = algorithm;
  const { property, verdict, assumption, explanation } = violation;
  const { assumes = '' } = getLoadedProperties(algorithm).find((one) => one.id === property) ?? {};
  const cause = verdict === 'lesson' ? 'expected' : bug === undefined ? 'unexpected' : 'bug';
  return (
    <>
      <h3>{t('violation.happened', { what: explanation })}</h3>
      <p>
        <b>{t(`violation.${cause}`)}</b>{' '}
        <GlossaryText
          text={t(`violation.${cause}Why`, { assumption, explanation: bug?.explanation })}
        />
        {cause === 'expected' && assumes !== '' && ` ${t('violation.assumes', { assumes })}`}
      </p>
      {cause === 'bug' && bug !== undefined && <CorrectRule bug={bug} />}
    </>
  );
}

/** Says how the correct algorithm prevents the violation, and shows the changed pseudocode. */
function CorrectRule({ bug }: { readonly bug: BugDescription }): ReactNode {
  const { t } = useTranslation();
  const { rules } = useApp().session.algorithm;
  return (
    <>
      <p>
        <b>{t('violation.prevention')}</b> <GlossaryText text={bug.prevention} />
      </p>
      <details className="violation__rules">
        <summary>
          {t('violation.rules', { count: bug.rules.length, rules: bug.rules.join(', ') })}
        </summary>
        {rules.map(
          ({ id, lines, correctLines }) =>
            correctLines !== undefined && (
              <div key={id} className="rule">
                <span className="rule__id">{id}</span>
                <RuleChange correctLines={correctLines} lines={lines} />
              </div>
            ),
        )}
      </details>
    </>
  );
}

/** The logs at the playhead, so that clicking through the steps shows how they diverged. */
function Logs(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const grid = readLogGrid(session);
  return (
    grid !== null && (
      <section className="logs violation__logs" aria-label={t('violation.logs')}>
        <b>{t('violation.logs')}</b>
        <LogGridTable grid={grid} run={session} />
      </section>
    )
  );
}

export function StepList({ violation, steps }: Explanation): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls } = useApp();
  const format = usePhraseFormatter(session.algorithm);
  const violationUs = Math.round(violation.atMs * 1000);
  const { playhead } = session;
  const current = steps.findLast(({ event }) => event < playhead.event);
  const isReached = playhead.event > violation.event && playhead.us >= violationUs;
  const renderTag = (Icon: typeof Bug, label: string, kind: string): ReactNode => (
    <span className={`violation__tag violation__tag--${kind}`}>
      <Icon size={14} aria-hidden /> {label}
    </span>
  );
  return (
    <ol className="violation__steps" aria-label={t('violation.steps')}>
      {steps.map((step, index) => (
        <li key={step.event}>
          <button
            type="button"
            aria-current={step === current && !isReached && 'step'}
            onClick={() => controls.seekEvent(step.event + 1)}
          >
            <span className="violation__number">{index + 1}</span>
            <span>
              {format(step.phrase)} {step.note && <b>{format(step.note)} </b>}
              <span className="violation__time">{formatTime(step.us, i18n.language)}</span>{' '}
              {step.kind !== 'protocol' &&
                renderTag(STEP_ICONS[step.kind], t(`violation.tag.${step.kind}`), step.kind)}
            </span>
          </button>
        </li>
      ))}
      <li>
        <button
          type="button"
          aria-current={isReached && 'step'}
          onClick={() =>
            violationUs > session.trace.timeUs(violation.event)
              ? controls.seekUs(violationUs)
              : controls.seekEvent(violation.event + 1)
          }
        >
          <span className="violation__number">{steps.length + 1}</span>
          <span>
            {t('violation.happened', { what: violation.explanation })}{' '}
            <span className="violation__time">{formatTime(violationUs, i18n.language)}</span>{' '}
            {renderTag(CircleAlert, t('violation.tag.violation'), 'violation')}
          </span>
        </button>
      </li>
    </ol>
  );
}

function Actions(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const isLesson = useStore(app.stores.lesson, ({ active }) => active !== null);
  return (
    <div className="violation__actions">
      <Button
        className="button--outlined"
        label={t('violation.replay')}
        icon={RotateCcw}
        iconSize={16}
        onPress={() => app.controls.replay()}
      >
        {t('violation.replay')}
      </Button>
      {app.session.algorithm.bug !== undefined && !isLesson && (
        <Button
          className="button--outlined"
          label={t('whatIf.compare')}
          icon={Columns2}
          iconSize={16}
          onPress={() => void compareWithCorrectAlgorithm(app)}
        >
          {t('whatIf.compare')}
        </Button>
      )}
    </div>
  );
}

/** Drift accumulates between the steps, so no step shows it. */
function ClockDrifts({ violation }: { readonly violation: FoundViolation }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  return listClockDrifts(session, violation.event, violation.atMs * 1000).map(
    ({ node, sinceUs, gainedUs }) => (
      <p key={node}>
        {formatPhrase(
          {
            key: gainedUs < 0 ? 'violation.slowClock' : 'violation.fastClock',
            values: {
              node,
              time: formatTime(Math.abs(gainedUs), i18n.language),
              since: formatTime(sinceUs, i18n.language),
            },
          },
          t,
        )}
      </p>
    ),
  );
}

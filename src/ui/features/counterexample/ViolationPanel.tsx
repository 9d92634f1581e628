/**
 * The "How did this happen?" panel: what was violated, why that was possible, and the steps that led
 * to it. Everything is derived from the run, so a shared link shows the same explanation.
 */
import { Columns2, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { BugDescription } from '../../../engine/protocol';
import { explainViolation } from '../../../explanation/explainFailure';
import type { Explanation } from '../../../explanation/types';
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
import type { Session } from '../../../session/types';
import { Button } from '../../components/Button';
import { usePhraseFormatter } from '../../lib/translateCaptions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { GlossaryText } from '../glossary/GlossaryText';
import { LogGridTable } from '../inspector/LogGridTable';
import { RuleChange } from '../inspector/RuleChange';
import { compareWithCorrectAlgorithm } from '../what-if/bugActions';
import { Conclusions, ProgramSteps } from './ProgramSteps';
import { showStepsInTimeline } from './showStepsInTimeline';
import { StepList } from './StepList';
import '../inspector/logGrid.css';
import './violationPanel.css';

registerUiTranslations({ ...counterexampleTexts, ...logGridTexts, ...whatIfTexts });

/** A program's steps come from its handlers' calls, and those of a built-in algorithm from its captions. */
type Found = { readonly violation: FoundViolation } & (
  | { readonly cause: Explanation }
  | { readonly steps: readonly ViolationStep[] }
);

function findSteps(session: Session, violation: FoundViolation): Found {
  const cause = explainViolation(session.toScenario(), session.algorithm, violation);
  if (cause !== null) return { violation, cause };
  return {
    violation,
    steps: listViolationSteps(session, { ...violation, why: violation.explanation }),
  };
}

export function ViolationPanel(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useSessionTick();
  const property = useStore(stores.view, (state) => state.explained);
  const [shown, setShown] = useState<{
    revision: number;
    found: Found | null;
  } | null>(null);
  const { revision, scenario } = session;
  useEffect(() => {
    const violation = findExplainedViolation(session, property);
    const found = violation && findSteps(session, violation);
    setShown({ revision, found });
    if (found === null) return undefined;
    const steps = 'steps' in found ? found.steps : found.cause.steps;
    return showStepsInTimeline(app, steps, found.violation);
  }, [app, session, property, revision, scenario]);
  if (shown?.revision !== revision) return null;
  if (shown.found === null) return <p>{t('violation.none', { property })}</p>;
  return (
    <div className="violation">
      <Summary violation={shown.found.violation} />
      {isAboutLogs(session, shown.found.violation.explanation) && <Logs />}
      {'cause' in shown.found ? (
        <>
          <Conclusions cause={shown.found.cause} />
          <ProgramSteps {...shown.found} />
        </>
      ) : (
        <CaptionedSteps {...shown.found} />
      )}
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

function CaptionedSteps({ violation, steps }: Exclude<Found, { cause: Explanation }>): ReactNode {
  const format = usePhraseFormatter(useApp().session.algorithm);
  const listed = steps.map(({ event, us, kind, phrase, note }) => ({
    event,
    us,
    tag: kind === 'protocol' ? null : kind,
    text: (
      <>
        {format(phrase)}
        {note && <b> {format(note)}</b>}
      </>
    ),
  }));
  return <StepList violation={violation} steps={listed} />;
}

function Actions(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const isLesson = useStore(app.stores.lesson, ({ active }) => active !== null);
  return (
    <div className="violation__actions">
      <Button
        variant="outlined"
        icon={RotateCcw}
        iconSize={16}
        onPress={() => app.controls.replay()}
      >
        {t('violation.replay')}
      </Button>
      {app.session.algorithm.bug !== undefined && !isLesson && (
        <Button
          variant="outlined"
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

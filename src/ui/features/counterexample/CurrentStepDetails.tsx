/** What the current step shows when it is expanded: the correct rule, the clocks and the logs. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { BugDescription } from '../../../engine/protocol';
import { logGridTexts } from '../../../i18n/en/logGrid';
import { detailsPanelTexts } from '../../../i18n/en/detailsPanel';
import { registerUiTranslations, useTimeFormatter } from '../../../i18n/initTranslations';
import { readLogGrid } from '../../../session/logs/logGrid';
import { useApp } from '../../state/context/appContext';
import { GlossaryText } from '../glossary/GlossaryText';
import { LogGridTable } from '../inspector/overview/LogGridTable';
import { PseudocodeRule } from '../rules/PseudocodeRule';
import type { RunExplanation } from './useExplanation';
import '../inspector/overview/logGrid.css';
import './explanation.css';

registerUiTranslations({ ...detailsPanelTexts, ...logGridTexts });

function LabeledText({
  label,
  text,
}: {
  readonly label: string;
  readonly text: string;
}): ReactNode {
  return (
    <p>
      <b>{label}</b> <GlossaryText text={text} />
    </p>
  );
}

function ChangedRules({ bug }: { readonly bug: BugDescription }): ReactNode {
  const { t } = useTranslation();
  const { rules } = useApp().session.algorithm;
  return (
    <details className="violation__more">
      <summary>
        {t('violation.rules', { count: bug.rules.length, rules: bug.rules.join(', ') })}
      </summary>
      {rules.map(
        (rule) => rule.correctLines !== undefined && <PseudocodeRule key={rule.id} rule={rule} />,
      )}
    </details>
  );
}

function Logs(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const grid = readLogGrid(session);
  return (
    grid !== null && (
      <section className="logs violation__logs" aria-label={t('violation.logs')}>
        <LogGridTable grid={grid} run={session} />
      </section>
    )
  );
}

/** Drift accumulates between the steps, so no step shows it. */
function ClockDrifts({ drifts }: Pick<RunExplanation, 'drifts'>): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  return drifts.map(({ node, sinceUs, gainedUs }) => {
    const key = gainedUs < 0 ? 'violation.slowClock' : 'violation.fastClock';
    const time = times.duration(Math.abs(gainedUs));
    const since = times.instant(sinceUs);
    return <p key={node}>{t(key, { node, time, since })}</p>;
  });
}

interface CurrentStepDetailsProps {
  readonly explanation: RunExplanation;
  readonly current: number;
}

export function CurrentStepDetails({ explanation, current }: CurrentStepDetailsProps): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { steps, violation, original, drifts, showsLogs } = explanation;
  const isOutcome = current === steps.length;
  const showsRule = isOutcome || steps[current]?.kind === 'bug';
  const bug = showsRule && violation?.verdict !== 'lesson' ? session.algorithm.bug : undefined;
  const isPrevented = isOutcome && !violation && original?.violation;
  const prevention = (isPrevented ? original.bug : bug)?.prevention;
  return (
    <>
      {bug && isOutcome && <LabeledText label={t('violation.bug')} text={bug.explanation} />}
      {prevention !== undefined && (
        <LabeledText label={t('violation.prevention')} text={prevention} />
      )}
      {bug && <ChangedRules bug={bug} />}
      {isOutcome && <ClockDrifts drifts={drifts} />}
      {showsLogs && <Logs />}
    </>
  );
}

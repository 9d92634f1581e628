/** The numbered steps that led to a failure. Each moves the playhead to its event. */
import { Bug, CircleAlert, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../engine/protocol';
import type { FoundViolation } from '../../../fuzz/search/types';
import { counterexampleTexts } from '../../../i18n/en/counterexample';
import { formatTime } from '../../../i18n/formatNumbersAndTimes';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { useApp } from '../../state/context/appContext';
import './violationPanel.css';

registerUiTranslations(counterexampleTexts);

const STEP_ICONS = { fault: Zap, bug: Bug, decisive: Bug } as const;

interface ListedStep {
  readonly event: number;
  readonly us: Micros;
  readonly text: ReactNode;
  readonly tag: keyof typeof STEP_ICONS | null;
  readonly details?: readonly string[];
}

export interface StepListProps {
  readonly violation: Pick<FoundViolation, 'event' | 'atMs' | 'explanation'>;
  readonly steps: readonly ListedStep[];
}

export function StepList({ violation, steps }: StepListProps): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls } = useApp();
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
              {step.text}{' '}
              <span className="violation__time">{formatTime(step.us, i18n.language)}</span>{' '}
              {step.tag !== null &&
                renderTag(STEP_ICONS[step.tag], t(`violation.tag.${step.tag}`), step.tag)}
              {step.details?.map((detail, at) => (
                <span key={at} className="violation__detail">
                  {' '}
                  {detail}
                </span>
              ))}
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

/** The steps that caused a program's failure, the state that it ended in, and the code that ran. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import {
  ABRIDGED_NOTE,
  formatFinalState,
  formatFinalStatesHeading,
  listStepDetails,
} from '../../../explanation/formatDetails';
import type { Explanation } from '../../../explanation/types';
import { programStepsTexts } from '../../../i18n/en/programSteps';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { TextWithCode } from '../../components/TextWithCode';
import { StepList } from './StepList';
import type { StepListProps } from './StepList';

registerUiTranslations(programStepsTexts);

export function Conclusions({ cause }: { readonly cause: Explanation }): ReactNode {
  return cause.conclusions.map(({ pattern, text }) => (
    <p key={pattern}>
      <TextWithCode text={text} />
    </p>
  ));
}

interface ProgramStepsProps extends Pick<StepListProps, 'violation'> {
  readonly cause: Explanation;
}

export function ProgramSteps({ violation, cause }: ProgramStepsProps): ReactNode {
  const { t } = useTranslation();
  const { isAbridged, finalStates, code } = cause;
  const steps: StepListProps['steps'] = cause.steps.map((step) => ({
    event: step.event,
    us: Math.round(step.atMs * 1000),
    text: step.text,
    tag: step.isDecisive ? 'decisive' : step.kind === 'fault' ? 'fault' : null,
    details: listStepDetails(step),
  }));
  return (
    <>
      <StepList violation={violation} steps={steps} />
      {isAbridged && <p className="violation__property">{ABRIDGED_NOTE}</p>}
      {finalStates.length > 0 && (
        <details className="violation__rules">
          <summary>{formatFinalStatesHeading(cause)}</summary>
          {finalStates.map((state) => (
            <p key={state.node}>{formatFinalState(state)}</p>
          ))}
        </details>
      )}
      {code.length > 0 && (
        <details className="violation__rules">
          <summary>{t('violation.code')}</summary>
          <pre className="violation__code">
            {code.map(({ line, text }) => (
              <span key={line}>{`${String(line).padStart(3)} ${text}`}</span>
            ))}
          </pre>
        </details>
      )}
    </>
  );
}

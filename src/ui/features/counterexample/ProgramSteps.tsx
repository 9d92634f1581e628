/** What only a program's explanation has: its conclusions, the state that it ended in, and the code that ran. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import {
  ABRIDGED_NOTE,
  formatFinalState,
  formatFinalStatesHeading,
  labelConclusion,
} from '../../../diagnosis/formatDetails';
import type { Explanation } from '../../../diagnosis/types';
import { programStepsTexts } from '../../../i18n/en/code/programSteps';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { TextWithCode } from '../../components/TextWithCode';
import './explanation.css';

registerUiTranslations(programStepsTexts);

interface CauseProps {
  readonly cause: Explanation;
}

/** Shows the cause and the observations, or `only` one of the two. */
export function Conclusions({
  cause,
  only,
}: CauseProps & { readonly only?: 'cause' | 'observations' }): ReactNode {
  return cause.conclusions.map(
    ({ pattern, text }, index) =>
      only !== (index === 0 ? 'observations' : 'cause') && (
        <p key={pattern}>
          <b>{labelConclusion(index)}:</b> <TextWithCode text={text} />
        </p>
      ),
  );
}

export function ProgramAppendix({ cause }: CauseProps): ReactNode {
  const { t } = useTranslation();
  const { isAbridged, finalStates, code } = cause;
  return (
    <>
      {isAbridged && <p className="violation__aside">{ABRIDGED_NOTE}</p>}
      {finalStates.length > 0 && (
        <details className="violation__more">
          <summary>{formatFinalStatesHeading(cause)}</summary>
          {finalStates.map((state) => (
            <p key={state.node}>{formatFinalState(state)}</p>
          ))}
        </details>
      )}
      {code.length > 0 && (
        <details className="violation__more">
          <summary>{t('violation.code')}</summary>
          <pre translate="no" className="violation__code">
            {code.map(({ line, text }) => (
              <span key={line}>{`${String(line).padStart(3)} ${text}`}</span>
            ))}
          </pre>
        </details>
      )}
    </>
  );
}

/** The Overview's section on the best and worst case message counts, evaluated for this cluster. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../i18n/formatNumbersAndTimes';
import { hasRounds } from '../../../narration/rounds';
import { listFormulas } from '../../../session/exerciseAnswer';
import { isAnswerReached } from '../../state/actions/exerciseActions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import './overviewAnswer.css';

/**
 * In an exercise, the formulas appear with the answer, because they may give it away. In other runs
 * they are collapsed, and left out if the algorithm has only a best case.
 */
export function OverviewFormulas(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const isExercise = hasRounds(session);
  const formulas = listFormulas(session.scenario);
  const isShown = isExercise
    ? isAnswerReached(session)
    : formulas.some((one) => one.case !== 'best');
  if (!isShown || formulas[0] === undefined) return null;
  return (
    <details className="formulas" open={isExercise}>
      <summary>
        <h3>{t('formulas.title', { n: formulas[0].n })}</h3>
      </summary>
      <dl>
        {formulas.map(({ case: kind, when, counts, text, value }) => (
          <div key={when + kind}>
            <dt>{t(`formulas.${kind}`)}</dt>
            <dd className="formulas__value">
              {text} = <b>{formatNumber(value, 0, i18n.language)}</b>
            </dd>
            <dd className="formulas__condition">{t('formulas.condition', { counts, when })}</dd>
          </div>
        ))}
      </dl>
      {!isExercise && <p className="exercise-answer__note">{t('formulas.realistic')}</p>}
    </details>
  );
}

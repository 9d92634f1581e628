/** Says what happened, which property that violates, and whether a broken assumption made it possible. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { FoundViolation } from '../../../fuzz/search/types';
import { getLoadedProperties } from '../../../properties/registry';
import { useApp } from '../../state/context/appContext';
import { GlossaryText } from '../glossary/GlossaryText';
import { Conclusions } from './ProgramSteps';
import type { RunExplanation } from './useExplanation';
import './explanation.css';

/** A longer heading gets a smaller font. */
const LONG_HEADING_LENGTH = 100;

function Verdict({ violation }: { readonly violation: FoundViolation }): ReactNode {
  const { t } = useTranslation();
  const { algorithm } = useApp().session;
  const { property, verdict, assumption } = violation;
  const { assumes = '' } = getLoadedProperties(algorithm).find((one) => one.id === property) ?? {};
  const cause = verdict === 'lesson' ? 'expected' : 'unexpected';
  // The steps explain a What if? switch.
  if (cause === 'unexpected' && algorithm.bug !== undefined) return null;
  return (
    <p>
      <b>{t(`violation.${cause}`)}</b>{' '}
      <GlossaryText text={t(`violation.${cause}Why`, { assumption })} />
      {cause === 'expected' && assumes !== '' && ` ${t('violation.assumes', { assumes })}`}
    </p>
  );
}

export function ExplanationSummary({
  property,
  violation,
  cause,
  original,
}: RunExplanation): ReactNode {
  const { t } = useTranslation();
  const heading = violation?.explanation ?? t('violation.none', { property });
  return (
    <div className="violation__summary">
      <h3 data-long={heading.length > LONG_HEADING_LENGTH}>{heading}</h3>
      {cause && <Conclusions cause={cause} />}
      <p className="violation__aside">
        {violation && <GlossaryText text={t('violation.property', { ...violation })} />}{' '}
        {original && t('violation.sameCommands')}
      </p>
      {violation && <Verdict violation={violation} />}
    </div>
  );
}

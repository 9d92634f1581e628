/** A pseudocode rule that a bug has changed: the correct lines struck out, and their replacement. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ruleTexts } from '../../../i18n/en/rules';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { PseudocodeLines } from './PseudocodeLines';

registerUiTranslations(ruleTexts);

interface RuleChangeProps {
  readonly correctLines: readonly string[];
  readonly lines: readonly string[];
}

export function RuleChange({ correctLines, lines }: RuleChangeProps): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="rule__change">
      <p className="note error-text strong">{t('rules.correct')}</p>
      <del>
        <PseudocodeLines lines={correctLines} />
      </del>
      <p className="note error-text strong">{t('rules.buggy')}</p>
      <ins>
        <PseudocodeLines lines={lines} />
      </ins>
    </div>
  );
}

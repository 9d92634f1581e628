/** A pseudocode rule that a bug has changed: the correct lines struck out, and their replacement. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { PseudocodeLines } from './PseudocodeLines';
import './ruleExplanationPanel.css';

interface RuleChangeProps {
  readonly correctLines: readonly string[];
  readonly lines: readonly string[];
}

export function RuleChange({ correctLines, lines }: RuleChangeProps): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="rule__change">
      <p className="note error-text strong">{t('why.correctRule')}</p>
      <del>
        <PseudocodeLines lines={correctLines} />
      </del>
      <p className="note error-text strong">{t('why.buggyRule')}</p>
      <ins>
        <PseudocodeLines lines={lines} />
      </ins>
    </div>
  );
}

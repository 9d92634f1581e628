/**
 * One numbered pseudocode rule, highlighted if it was applied, with its conditions and their
 * values.
 */
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { RuleCondition, PseudocodeRule as RuleText } from '../../../engine/protocol';
import { PseudocodeLines } from './PseudocodeLines';
import { RuleChange } from './RuleChange';

interface PseudocodeRuleProps {
  readonly rule: RuleText;
  readonly isApplied?: boolean;
  readonly conditions?: readonly RuleCondition[];
}

export function PseudocodeRule({
  rule,
  isApplied = false,
  conditions = [],
}: PseudocodeRuleProps): ReactNode {
  const { t } = useTranslation();
  return (
    <div
      className={rule.sourceLines === undefined ? 'rule' : 'rule rule--handler'}
      aria-current={isApplied ? 'step' : undefined}
    >
      <span className="rule__id" data-tip={rule.source}>
        {rule.id}
      </span>
      {rule.correctLines === undefined ? (
        <PseudocodeLines lines={rule.lines} />
      ) : (
        <RuleChange correctLines={rule.correctLines} lines={rule.lines} />
      )}
      {conditions.length > 0 && (
        <ul className="rule__guards" aria-label={t('rules.conditions', { rule: rule.id })}>
          {conditions.map((guard) => (
            <ConditionLine key={guard.text} guard={guard} />
          ))}
        </ul>
      )}
      {isApplied && <p className="note rule__source">{rule.source}</p>}
    </div>
  );
}

function ConditionLine({ guard }: { readonly guard: RuleCondition }): ReactNode {
  const { t } = useTranslation();
  const { text, value, holds } = guard;
  const Icon = holds ? Check : X;
  return (
    <li className={holds ? 'guard guard--holds' : 'guard guard--fails'}>
      <Icon size={16} aria-hidden />
      <span className="visually-hidden">{t(holds ? 'rules.true' : 'rules.false')} </span>
      <span>
        {text}
        {value !== '' && (
          <>
            {': '}
            <b>{value}</b>
          </>
        )}
      </span>
    </li>
  );
}

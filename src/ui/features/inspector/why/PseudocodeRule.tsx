/**
 * One numbered pseudocode rule, highlighted if it was applied, with its conditions and their
 * values.
 */
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { RuleCondition, PseudocodeRule as RuleText } from '../../../../engine/protocol';
import { PseudocodeLines } from './PseudocodeLines';
import { RuleChange } from './RuleChange';

export interface PseudocodeRuleProps {
  readonly rule: RuleText;
  /**
   * `shown`: the selected rule. `applied`: another rule applied in the same event. `passed`: not
   * applied.
   */
  readonly state: 'shown' | 'applied' | 'passed';
  /** Null if the event never reached this rule, or the conditions have not loaded. */
  readonly conditions: readonly RuleCondition[] | null;
  /**
   * A key that changes with every event and selected rule. Each change scrolls the selected rule
   * into view.
   */
  readonly scrollKey: string;
}

export function PseudocodeRule({
  rule,
  state,
  conditions,
  scrollKey,
}: PseudocodeRuleProps): ReactNode {
  const { t } = useTranslation();
  const element = useRef<HTMLDivElement>(null);
  const isShown = state === 'shown';
  // For a rule that was not applied, show only the conditions that failed.
  const visibleConditions = conditions?.filter(({ holds }) => state !== 'passed' || !holds) ?? [];
  const hasConditions = conditions !== null;
  useEffect(() => {
    if (isShown) element.current?.scrollIntoView({ block: 'nearest' });
  }, [isShown, scrollKey, hasConditions]);
  return (
    <div
      ref={element}
      className={`rule rule--${state}${rule.sourceLines === undefined ? '' : ' rule--handler'}`}
      {...(isShown && { 'aria-current': 'step' as const })}
    >
      <span className="rule__id" data-tip={rule.source}>
        {rule.id}
      </span>
      {rule.correctLines === undefined ? (
        <PseudocodeLines lines={rule.lines} />
      ) : (
        <RuleChange correctLines={rule.correctLines} lines={rule.lines} />
      )}
      {visibleConditions.length > 0 && (
        <ul className="rule__guards" aria-label={t('why.guards', { rule: rule.id })}>
          {visibleConditions.map((guard) => (
            <ConditionLine key={guard.text} guard={guard} />
          ))}
        </ul>
      )}
      {isShown && <p className="note rule__source">{rule.source}</p>}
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
      <span className="visually-hidden">{t(holds ? 'why.true' : 'why.false')} </span>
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

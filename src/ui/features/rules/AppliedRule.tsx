/** The rule that explains an event, in plain words or as pseudocode. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { splitBoldText } from '../../../lessons/splitBoldText';
import type { NumberedRule, RuleExplanation } from './appliedRules';
import { PseudocodeRule } from './PseudocodeRule';

export function PlainRuleText({ rule }: { readonly rule: NumberedRule }): ReactNode {
  const { t } = useTranslation();
  return (
    <p>
      <b>{`${rule.label ?? t('rules.rule')} ${rule.number}. `}</b>
      {splitBoldText(rule.text).map(({ text, strong }, index) =>
        strong ? <b key={index}>{text}</b> : <Fragment key={index}>{text}</Fragment>,
      )}
    </p>
  );
}

export function AppliedRule({ explanation }: { readonly explanation: RuleExplanation }): ReactNode {
  return 'plain' in explanation ? (
    <PlainRuleText rule={explanation.plain} />
  ) : (
    explanation.pseudocode.map((rule) => <PseudocodeRule key={rule.id} rule={rule} />)
  );
}

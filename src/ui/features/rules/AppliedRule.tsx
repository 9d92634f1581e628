/** The rule that explains an event, in plain words or as pseudocode. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { splitBoldText } from '../../../lessons/splitBoldText';
import { TextWithNames } from '../glossary/TextWithNames';
import type { NumberedRule, RuleExplanation } from './appliedRules';
import { PseudocodeRule } from './PseudocodeRule';

export function PlainRuleText({ rule }: { readonly rule: NumberedRule }): ReactNode {
  const { t } = useTranslation();
  return (
    <p>
      <b>{`${rule.label ?? t('rules.rule')} ${rule.number}. `}</b>
      {splitBoldText(rule.text).map(({ text, strong }, index) =>
        strong ? (
          <b key={index}>
            <TextWithNames text={text} />
          </b>
        ) : (
          <TextWithNames key={index} text={text} />
        ),
      )}
    </p>
  );
}

interface AppliedRuleProps {
  readonly explanation: RuleExplanation;
  /** For pseudocode, where no questions tell the conditions. */
  readonly showsConditions?: boolean;
}

export function AppliedRule({ explanation, showsConditions = false }: AppliedRuleProps): ReactNode {
  if ('plain' in explanation) return <PlainRuleText rule={explanation.plain} />;
  return explanation.pseudocode.map((rule, at, all) => (
    <Fragment key={at}>
      {rule.group !== all[at - 1]?.group && (
        <p>
          <b>{rule.group}</b>
        </p>
      )}
      <PseudocodeRule rule={rule} conditions={showsConditions ? rule.conditions : []} />
    </Fragment>
  ));
}

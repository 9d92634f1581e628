/** The texts around an algorithm's rules, wherever they are shown. */
export const ruleTexts = {
  'rules.rule': 'Rule',
  'rules.conditions': 'Conditions for {{rule}}',
  'rules.true': 'true:',
  'rules.false': 'false:',
  'rules.correct': 'Correct rule, removed by the bug:',
  'rules.buggy': 'With the bug:',
};

/**
 * Checks the values shown beside rule conditions in a few known steps. The conformance tests check
 * general consistency.
 */
import { expect, it } from 'vitest';
import type { Step } from '../../../engine/protocol';
import { buildRuleConditionEvaluators } from '../../../sdk/ruleTable';
import { formatRuleValue, rules } from '../presentation/rules';
import { startRun, startPresetRun } from './runScenario';

const guards = buildRuleConditionEvaluators(rules, formatRuleValue);

/** Formats each condition as `+ condition | values` if it holds, or with `-` if it does not. */
function formatConditions(step: Step | undefined, rule: string): readonly string[] | null {
  if (step === undefined) throw new Error('no such step');
  const found = guards[rule]?.(step) ?? null;
  return found && found.map(({ text, value, holds }) => `${holds ? '+' : '-'} ${text} | ${value}`);
}

const didApplyRule = (step: Step, rule: string): boolean =>
  step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);

const firstElection = startRun({ nodes: 3 }).to(500);

it('shows the comparison of two votes by epoch, zxid and ID', () => {
  const step = firstElection.steps.find(({ node, from }) => node === 'n1' && from === 'n2');
  expect(formatConditions(step, 'NO2')).toEqual([
    '+ n.vote > vote (epoch, zxid, ID) | (0, 0, 2) > (0, 0, 1)',
  ]);
  expect(formatConditions(step, 'NO1')).toEqual(['- n.round > round | 1 = 1']);
  expect(formatConditions(step, 'NO5')).toEqual(['- matching votes in recvset >= quorum | 1 < 2']);
});

it('shows the number of matching votes when a quorum agrees', () => {
  const step = firstElection.steps.find((one) => one.node === 'n1' && didApplyRule(one, 'NO5'));
  expect(formatConditions(step, 'NO5')).toEqual(['+ matching votes in recvset >= quorum | 2 = 2']);
  expect(formatConditions(step, 'FW3')).toBeNull();
});

it('shows which server a decision elects', () => {
  const step = firstElection.steps.find((one) => one.node === 'n3' && didApplyRule(one, 'FW3'));
  expect(formatConditions(step, 'DE1')).toEqual(['+ the vote is for this server | n3']);
  expect(formatConditions(step, 'DE2')).toBeNull();
});

it('shows both log positions when a follower is ahead of the elected server', () => {
  const { steps } = startPresetRun('hasty').to(1000);
  const step = steps.find((one) => one.node === 'n3' && didApplyRule(one, 'AE2'));
  expect(formatConditions(step, 'AE2')).toEqual([
    '+ NEWLEADER has not been sent | ',
    '+ the ACKEPOCH counts toward the quorum | ',
    '+ sender’s log > my log (epoch, last zxid) | (1, 1.3) > (1, 1.2)',
  ]);
  expect(formatConditions(step, 'AE1')).toBeNull();
});

it('shows the responsive server count when a leader steps down', () => {
  const { steps } = startPresetRun('cut-off').to(1500);
  const step = steps.find((one) => one.node === 'n5' && didApplyRule(one, 'PI2'));
  expect(formatConditions(step, 'PI2')).toEqual(['+ responsive servers < quorum | 2 < 3']);
  expect(formatConditions(step, 'PI1')).toBeNull();
});

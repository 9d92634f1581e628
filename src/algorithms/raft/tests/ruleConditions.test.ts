/**
 * Checks the condition values shown beside Raft's rules in a few well-known steps. The conformance
 * tests check them across whole runs.
 */
import { describe, expect, it } from 'vitest';
import type { Step } from '../../../engine/protocol';
import { TestClusterDriver } from '../../../engine/testing/clusterDriver';
import { buildRuleConditionEvaluators } from '../../../sdk/ruleTable';
import { algorithm } from '../index';
import { rules } from '../presentation/rules';

const ruleConditions = buildRuleConditionEvaluators(rules);
const STALE_LOG_CONDITION =
  "candidate's (lastLogTerm, lastLogIndex) < voter's (lastLogTerm, lastLogIndex)";

function findDelivery(driver: TestClusterDriver, type: string, from: string, to: string): Step {
  const step = driver.steps.find(
    (one) =>
      one.event.kind === 'deliver' &&
      one.message?.type === type &&
      one.from === from &&
      one.node === to,
  );
  if (step === undefined) throw new Error(`${from} did not send ${type} to ${to}`);
  return step;
}

/** Formats each condition as `+ condition | values` if it holds, and with `-` if it does not. */
function formatConditions(step: Step, rule: string): readonly string[] | null {
  const found = ruleConditions[rule]?.(step) ?? null;
  return found && found.map(({ text, value, holds }) => `${holds ? '+' : '-'} ${text} | ${value}`);
}

describe('rule conditions during an election', () => {
  const driver = new TestClusterDriver(algorithm, { nodes: 3 });
  driver.hup('n1');
  driver.hup('n2');
  driver.settle();

  it('show a higher term and no earlier vote for a first vote', () => {
    const step = findDelivery(driver, 'RequestVote', 'n1', 'n3');
    expect(formatConditions(step, 'T1')).toEqual(['+ message.term > currentTerm | 1 > 0']);
    expect(formatConditions(step, 'RV1')).toEqual(['- message.term < currentTerm | 1 > 0']);
    expect(formatConditions(step, 'RV3')).toEqual(['- votedFor is another server | none']);
    expect(formatConditions(step, 'RV2')).toEqual([`- ${STALE_LOG_CONDITION} | (0, 0) = (0, 0)`]);
    expect(formatConditions(step, 'RV4')).toEqual([]);
  });

  it('show the earlier vote for a rejected request', () => {
    const step = findDelivery(driver, 'RequestVote', 'n2', 'n3');
    expect(formatConditions(step, 'T1')).toEqual(['- message.term > currentTerm | 1 = 1']);
    expect(formatConditions(step, 'RV3')).toEqual(['+ votedFor is another server | n1']);
    // The step never evaluated these rules, so they have no conditions to show.
    expect([formatConditions(step, 'RV2'), formatConditions(step, 'RV4')]).toEqual([null, null]);
  });

  it('include the current reply in the vote count', () => {
    const step = findDelivery(driver, 'RequestVoteReply', 'n3', 'n1');
    expect(formatConditions(step, 'RVR3')).toContain('+ votes granted >= majority | 2 = 2');
    expect(formatConditions(step, 'L1')).toEqual([]);
    expect(formatConditions(step, 'L2')).toEqual(['- noop | ']);
  });

  it('are null for the rules of other handlers', () => {
    const step = findDelivery(driver, 'RequestVote', 'n1', 'n3');
    expect([
      formatConditions(step, 'AE1'),
      formatConditions(step, 'E1'),
      formatConditions(step, 'C1'),
    ]).toEqual([null, null, null]);
  });
});

it("shows the last entry of both logs when the candidate's log is out of date", () => {
  const driver = new TestClusterDriver(algorithm, {
    nodes: 3,
    logs: { n1: [1], n2: [1, 2], n3: [1, 2] },
  });
  driver.hup('n1');
  driver.settle();
  const step = findDelivery(driver, 'RequestVote', 'n1', 'n2');
  expect(formatConditions(step, 'RV2')).toEqual([`+ ${STALE_LOG_CONDITION} | (1, 1) < (2, 2)`]);
});

/**
 * Checks the condition values shown beside Raft's rules in a few well-known steps. The conformance
 * tests check them across whole runs.
 */
import { describe, expect, it } from 'vitest';
import type { Step } from '../../../engine/protocol';
import { Driver } from '../../../engine/testing/driver';
import { guardsOf } from '../../../sdk/ruleTable';
import { algorithm } from '../index';
import { table } from '../presentation/rules';

const guards = guardsOf(table);
const OLDER = "candidate's (lastLogTerm, lastLogIndex) < voter's (lastLogTerm, lastLogIndex)";

function asked(driver: Driver, type: string, from: string, to: string): Step {
  const step = driver.steps.find(
    (one) =>
      one.event.kind === 'deliver' &&
      one.message?.type === type &&
      one.from === from &&
      one.node === to,
  );
  if (step === undefined) throw new Error(`${from} sent ${to} no ${type}`);
  return step;
}

/** Formats each condition as `+ condition | values` if it holds, and with `-` if it does not. */
function said(step: Step, rule: string): readonly string[] | null {
  const found = guards[rule]?.(step) ?? null;
  return found && found.map(({ text, value, holds }) => `${holds ? '+' : '-'} ${text} | ${value}`);
}

describe("rule conditions during an election", () => {
  const driver = new Driver(algorithm, { nodes: 3 });
  driver.hup('n1');
  driver.hup('n2');
  driver.settle();

  it("show a higher term and no earlier vote for a first vote", () => {
    const step = asked(driver, 'RequestVote', 'n1', 'n3');
    expect(said(step, 'T1')).toEqual(['+ message.term > currentTerm | 1 > 0']);
    expect(said(step, 'RV1')).toEqual(['- message.term < currentTerm | 1 = 1']);
    expect(said(step, 'RV3')).toEqual(['- votedFor is another server | none']);
    expect(said(step, 'RV2')).toEqual([`- ${OLDER} | (0, 0) = (0, 0)`]);
    expect(said(step, 'RV4')).toEqual([]);
  });

  it("show the earlier vote for a rejected request", () => {
    const step = asked(driver, 'RequestVote', 'n2', 'n3');
    expect(said(step, 'T1')).toEqual(['- message.term > currentTerm | 1 = 1']);
    expect(said(step, 'RV3')).toEqual(['+ votedFor is another server | n1']);
    // These rules were never evaluated.
    expect([said(step, 'RV2'), said(step, 'RV4')]).toEqual([null, null]);
  });

  it("include the current reply in the vote count", () => {
    const step = asked(driver, 'RequestVoteReply', 'n3', 'n1');
    expect(said(step, 'RVR3')).toContain('+ votes granted >= majority | 2 = 2');
    expect(said(step, 'L1')).toEqual([]);
    expect(said(step, 'L2')).toEqual(['- noop | ']);
  });

  it("are null for the rules of other handlers", () => {
    const step = asked(driver, 'RequestVote', 'n1', 'n3');
    expect([said(step, 'AE1'), said(step, 'E1'), said(step, 'C1')]).toEqual([null, null, null]);
  });
});

it("shows the last entry of both logs when the candidate's log is out of date", () => {
  const driver = new Driver(algorithm, { nodes: 3, logs: { n1: [1], n2: [1, 2], n3: [1, 2] } });
  driver.hup('n1');
  driver.settle();
  const step = asked(driver, 'RequestVote', 'n1', 'n2');
  expect(said(step, 'RV2')).toEqual([`+ ${OLDER} | (1, 1) < (2, 2)`]);
});

/**
 * Tests the values shown for Bully's rule conditions in a few typical steps. The conformance suite
 * checks the conditions in general.
 */
import { expect, it } from 'vitest';
import type { Step } from '../../../engine/protocol';
import { TestClusterDriver } from '../../../engine/testing/clusterDriver';
import { didStepApplyRule } from '../../shared/stepPredicates';
import { algorithm } from '../index';

const { guards = {} } = algorithm;

/**
 * Formats each condition as `+ condition | values` if it holds, or `- condition | values` if it
 * does not.
 */
function formatConditions(step: Step | undefined, rule: string): readonly string[] | null {
  if (step === undefined) throw new Error('no such step');
  const found = guards[rule]?.(step) ?? null;
  return found && found.map(({ text, value, holds }) => `${holds ? '+' : '-'} ${text} | ${value}`);
}

const driver = new TestClusterDriver(algorithm, { nodes: 3, leader: 'n3', timers: true });
driver.do({ do: 'crash', node: 'n3' });
driver.advance(3_000_000);
driver.do({ do: 'restart', node: 'n3' });
driver.advance(3_000_000);

/**
 * Returns the first step in which the node handles this timeout. Skips the step in which the
 * timeout is only deferred behind simultaneous messages (rule DL1).
 */
function findTimeout(node: string, timer: string): Step | undefined {
  return driver.steps.find(
    (step) =>
      step.node === node && step.event.timer?.name === timer && !didStepApplyRule(step, 'DL1'),
  );
}

it('lists the higher nodes when a node suspects its leader', () => {
  const step = findTimeout('n2', 'pingWait');
  expect(formatConditions(step, 'SU1')).toEqual([]);
  expect(formatConditions(step, 'SU2')).toEqual(['- shortcut = true | false']);
  expect(formatConditions(step, 'EL2')).toEqual([
    '+ status = NORMAL | ',
    '+ some node has a higher ID than i | n3',
  ]);
  expect(formatConditions(step, 'EL3')).toEqual([
    '+ status = NORMAL | ',
    '- i has the highest ID | n3',
  ]);
});

it('shows that the node was still electing when the OK timeout fired', () => {
  const step = findTimeout('n2', 'okWait');
  expect(formatConditions(step, 'WN1')).toEqual(['+ status = ELECTING | ']);
  expect(formatConditions(step, 'CW1')).toBeNull();
});

it('compares IDs when a COORDINATOR message arrives', () => {
  const findAnnouncement = (from: string, to: string) =>
    driver.steps.find(
      (step) => step.message?.type === 'COORDINATOR' && step.from === from && step.node === to,
    );
  expect(formatConditions(findAnnouncement('n2', 'n1'), 'CO1')).toEqual([
    '+ ID of j >= ID of i | 2 > 1',
  ]);
  expect(formatConditions(findAnnouncement('n3', 'n2'), 'CO2')).toEqual([
    '- ID of j < ID of i | 3 > 2',
  ]);
});

it('shows that no node is higher when the highest node restarts', () => {
  const step = driver.steps.find(({ event }) => event.kind === 'restart');
  expect(formatConditions(step, 'ST1')).toEqual(['+ i has the highest ID | none']);
});

it('says who the initiator is when a node only waits', () => {
  const { steps } = new TestClusterDriver(algorithm, { nodes: 5, params: { initiators: 'third' } });
  const start = steps.find((step) => didStepApplyRule(step, 'ST4'));
  expect(formatConditions(start, 'ST4')).toEqual([
    '+ i is not an initiator | only the third-highest node starts',
  ]);
});

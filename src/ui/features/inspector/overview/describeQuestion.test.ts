/** Tests the question that the Overview shows before an exercise's answer. */
import { expect, it } from 'vitest';
import { algorithm } from '../../../../algorithms/bully/index';
import { algorithm as ring } from '../../../../algorithms/ring/index';
import type { Scenario } from '../../../../scenario/types';
import { describeQuestion } from './describeQuestion';

it('states the givens of an exercise that has twists or no description', () => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 4,
    timing: 'textbook',
    initial: { leader: 'n4', down: ['n4'] },
    commands: [
      { atMs: 0, do: 'timeout', node: 'n2' },
      { atMs: 9, do: 'restart', node: 'n4' },
    ],
  };
  expect(describeQuestion(scenario, algorithm)).toMatch(
    /node n4, has crashed\. Node n2 notices the crash and starts an election\..*n4 restarts.*Which node wins/,
  );
  const described = { ...scenario, about: 'Who wins?\nMore' };
  expect(describeQuestion({ ...described, commands: [] }, algorithm)).toBe('Who wins?');
  expect(describeQuestion(described, algorithm)).toMatch(/^Who wins\? Nodes .*n4 restarts/);
});

it('names the variant, with or without a description', () => {
  const scenario: Scenario = { v: 2, algorithm: 'ring', nodes: 4, timing: 'textbook' };
  expect(describeQuestion({ ...scenario, about: 'Who wins?' }, ring)).toBe(
    'Ring (Chang-Roberts). Who wins?',
  );
  expect(describeQuestion({ ...scenario, params: { variant: 'peterson' } }, ring)).toContain(
    'Peterson',
  );
});

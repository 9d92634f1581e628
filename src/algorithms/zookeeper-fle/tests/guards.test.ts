/** The values beside the rules in a few well-known steps; agreement at large is in conformance. */
import { expect, it } from 'vitest';
import type { Step } from '../../../engine/protocol';
import { guardsOf } from '../../../sdk/ruleTable';
import { table } from '../presentation/rules';
import { play, playPreset } from './runs';
import { written } from '../protocol/zxid';

const guards = guardsOf(table, written);

/** `+ condition | values` for what holds, `- ...` for what does not. */
function said(step: Step | undefined, rule: string): readonly string[] | null {
  if (step === undefined) throw new Error('no such step');
  const found = guards[rule]?.(step) ?? null;
  return found && found.map(({ text, value, holds }) => `${holds ? '+' : '-'} ${text} | ${value}`);
}

const applied = (step: Step, rule: string): boolean =>
  step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);

const first = play({ nodes: 3 }).to(500);

it('says which of two votes is better, by epoch, transaction and name', () => {
  const step = first.steps.find(({ node, from }) => node === 'n1' && from === 'n2');
  expect(said(step, 'NO2')).toEqual(['+ n.vote > vote (epoch, zxid, ID) | (0, 0, 2) > (0, 0, 1)']);
  expect(said(step, 'NO1')).toEqual(['- n.round > round | 1 = 1']);
  expect(said(step, 'NO5')).toEqual(['- matching votes in recvset >= quorum | 1 < 2']);
});

it('says how many agree when a quorum does', () => {
  const step = first.steps.find((one) => one.node === 'n1' && applied(one, 'NO5'));
  expect(said(step, 'NO5')).toEqual(['+ matching votes in recvset >= quorum | 2 = 2']);
  expect(said(step, 'FW3')).toBeNull();
});

it('says of a decision whom it is for', () => {
  const step = first.steps.find((one) => one.node === 'n3' && applied(one, 'FW3'));
  expect(said(step, 'DE1')).toEqual(['+ the vote is for this server | n3']);
  expect(said(step, 'DE2')).toBeNull();
});

it('says of an elected server who is ahead of it', () => {
  const { steps } = playPreset('hasty').to(1000);
  const step = steps.find((one) => one.node === 'n3' && applied(one, 'AE2'));
  expect(said(step, 'AE2')).toEqual([
    '+ NEWLEADER has not been sent | ',
    '+ the ACKEPOCH counts toward the quorum | ',
    '+ sender’s log > my log (epoch, last zxid) | (1, 1.3) > (1, 1.2)',
  ]);
  expect(said(step, 'AE1')).toBeNull();
});

it('says what a leader misses that gives up', () => {
  const { steps } = playPreset('cut-off').to(1500);
  const step = steps.find((one) => one.node === 'n5' && applied(one, 'PI2'));
  expect(said(step, 'PI2')).toEqual(['+ responsive servers < quorum | 2 < 3']);
  expect(said(step, 'PI1')).toBeNull();
});

/** Tests what captions say about links that work in only one direction. */
import { expect, it } from 'vitest';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { describeStatus } from '../captions/currentCaption';
import { formatPhrase } from '../phraseFormat';
import { createTestTranslator } from '../testing/testTranslator';
import { explainOneWayLinks } from './explainOneWayLinks';

const OTHERS = ['n1', 'n2', 'n3', 'n4'];
const cut = (from: string | string[], to: string | string[]) => ({
  atMs: 3000,
  do: 'cut',
  from,
  to,
  oneWay: true,
});

async function openAt(ms: number, algorithm: string, commands: object[], more: object = {}) {
  const start = { algorithm, nodes: 5, initial: { leader: 'n5' } };
  const run = await openScenarioDocument({ ...start, commands, ...more });
  run.seekUs(ms * 1000);
  const translate = createTestTranslator(run.algorithm.presentation.texts.en);
  return {
    status: formatPhrase(describeStatus(run).phrase, translate),
    explanation: explainOneWayLinks(run, 'n5', run.playhead.event),
  };
}

it.each([
  ['raft', cut(OTHERS, 'n5'), 'reaches all other nodes and hears none'],
  ['raft', cut('n5', OTHERS), 'hears all other nodes and reaches none'],
  ['raft', cut(OTHERS.slice(1), 'n5'), 'reaches all other nodes and hears n1'],
  ['bully', cut(OTHERS, 'n5'), 'reaches all other nodes and hears none'],
])('%s, %j: the leader %s', async (algorithm, command, links) => {
  expect((await openAt(3001, algorithm, [command])).status).toContain(`, but it ${links}.`);
});

it('does not say that a client cannot reach a server that it only cannot hear', async () => {
  const { status } = await openAt(3001, 'etcd', [cut('s1', 'n1')], { nodes: 1, initial: {} });
  expect(status).toBe('n1 believes it is the leader, but it reaches s1 and hears none.');
});

it('does not speak of the sides of a partition', async () => {
  const commands = [
    { atMs: 2000, do: 'crash', node: ['n4', 'n5'] },
    { ...cut('n1', ['n2', 'n3']), atMs: 2000 },
    { ...cut('n2', 'n3'), atMs: 2000 },
  ];
  const { status } = await openAt(2001, 'raft', commands);
  expect(status).toMatch(/^No node both reaches and hears a majority \(3 of 5 nodes\)/);
});

it('blames heartbeats only if the leader sends any', async () => {
  const deaf = [cut(OTHERS, 'n5')];
  const links = 'n5 reaches all other nodes and hears none';
  expect((await openAt(4000, 'raft', deaf)).explanation).toBe(
    `${links}, so its heartbeats prevent an election.`,
  );
  expect((await openAt(3020, 'bully', deaf)).explanation).toBe(`${links}.`);
});

/** Tests what captions say about links that work in only one direction. */
import { expect, it } from 'vitest';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { describeStatus } from '../captions/currentCaption';
import { describeOutcome } from '../outcomes/describeOutcome';
import { listOutcomes } from '../outcomes/findOutcomes';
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
    outcomes: listOutcomes(run, 0, run.trace.length).map(
      (one) => describeOutcome(run, one, (phrase) => formatPhrase(phrase, translate)).detail,
    ),
    explanation: explainOneWayLinks(run, 'n5', run.playhead.event),
  };
}

it.each([
  ['raft', cut(OTHERS, 'n5'), 'reaches all other nodes and hears none'],
  ['raft', cut('n5', OTHERS), 'hears all other nodes and reaches none'],
  ['raft', cut(OTHERS.slice(1), 'n5'), 'reaches all other nodes and hears only n1'],
  ['bully', cut(OTHERS, 'n5'), 'reaches all other nodes and hears none'],
])('%s, %j: the leader %s', async (algorithm, command, links) => {
  expect((await openAt(3001, algorithm, [command])).status).toContain(`, but it ${links}.`);
});

it('does not say that a client cannot reach a server that it only cannot hear', async () => {
  const { status } = await openAt(3001, 'etcd', [cut('s1', 'n1')], { nodes: 1, initial: {} });
  expect(status).toBe('n1 believes it is the leader, but it reaches s1 but does not hear it.');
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

it.each([
  [
    'raft',
    cut(OTHERS, 'n5'),
    'n5 reaches all other nodes and hears none, so its heartbeats prevent an election.',
  ],
  ['raft', cut('n5', OTHERS), 'n5 hears all other nodes and reaches none.'],
  ['raft', cut('n1', ['n2', 'n3', 'n4', 'n5']), 'n1 hears all other nodes and reaches none.'],
  ['bully', cut(OTHERS, 'n5'), 'Messages between them get through in only one direction.'],
])('%s, %j: the outcome says "%s"', async (algorithm, command, sentence) => {
  expect((await openAt(9000, algorithm, [command])).outcomes.at(-1)).toContain(sentence);
});

it('names a deaf follower that keeps an election from finishing', async () => {
  const { outcomes } = await openAt(9000, 'raft', [cut(['n2', 'n3', 'n4', 'n5'], 'n1')]);
  expect(outcomes.join(' ')).toContain(
    'n1 reaches all other nodes and hears none, so it keeps starting elections that it cannot win.',
  );
});

it('does not blame heartbeats if the followers ping the leader instead', async () => {
  const { explanation } = await openAt(3020, 'bully', [cut(OTHERS, 'n5')]);
  expect(explanation).toBe('n5 reaches all other nodes and hears none.');
});

it('says that leaders were elected and did not last, once a deaf follower has deposed them', async () => {
  const more = { nodes: 3, initial: { leader: 'n3' }, seed: '2' };
  const { outcomes } = await openAt(8000, 'raft', [cut(['n2', 'n3'], 'n1')], more);
  expect(outcomes.at(-1)).toMatch(/^A leader was elected \d+ times, but none lasted\. n1 reaches/);
});

it('does not count a crashed node among those that a node cannot reach', async () => {
  const commands = [cut(OTHERS, 'n5'), { atMs: 3000, do: 'crash', node: 'n1' }];
  const { explanation } = await openAt(3020, 'bully', commands);
  expect(explanation).toBe('n5 reaches all other live nodes and hears none.');
});

it('names the link that breaks a ring, and no partition', async () => {
  const { outcomes } = await openAt(9000, 'ring', [cut(OTHERS, 'n5')]);
  expect(outcomes.at(-1)).toBe(
    'n5 reaches all other nodes and hears none. The ring’s link from n4 to n5 is down, so no election can finish.',
  );
});

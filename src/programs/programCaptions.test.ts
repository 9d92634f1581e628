/** Tests that the generic captions say only what a program did. */
import { expect, it } from 'vitest';
import { describeClusterState } from '../narration/cluster-status/clusterStateCaptions';
import { describeEvent } from '../narration/captions/stepCaptions';
import { runProgram } from './testing/runProgram';

/** Only node 1 persists anything. Node 2 becomes a leader, and keeps naming itself in a new term. */
const PROGRAM = `export default {
  init: () => ({ leader: null, term: 1 }),
  onStart(state, node) {
    if (node.id === 1) node.persist(1);
    if (node.id === 3) node.send(1, 'Ping');
    node.setTimer('idle', 100);
  },
  onMessage: {
    Ping(state, node) { node.setTimer('idle', 100); },
    Vote(state) { state.term = 2; },
  },
  onTimer: {
    idle(state, node) {
      if (node.id === 2) state.leader = 2;
      if (node.id === 1) node.send(2, 'Vote', { term: 2, granted: true });
    },
  },
};`;

it('describes restarts, timers and terms', async () => {
  const commands = ['n1', 'n2'].flatMap((node) => [
    { atMs: 200, do: 'crash', node } as const,
    { atMs: 210, do: 'restart', node } as const,
  ]);
  const run = await runProgram(PROGRAM, { nodes: 3, untilMs: 220, commands });
  const captions = Array.from({ length: run.trace.length }, (_, event) =>
    describeEvent(run, event),
  );
  const findValues = (part: string) =>
    captions.filter(({ key }) => key.includes(part)).map(({ values }) => values);
  expect(findValues('_restart_')).toMatchObject([{ node: 'n1' }]);
  expect(findValues('_restartUnsaved_')).toMatchObject([{ node: 'n2' }]);
  expect(findValues('_resets')).toMatchObject([{ node: 'n1', message: 'Ping' }]);
  expect(findValues('_staysIn_')).toMatchObject([{ node: 'n2', message: 'Vote(yes, term: 2)' }]);
  expect(describeClusterState(run, 1000).key).toBe('narration:stateLeaderless');
});

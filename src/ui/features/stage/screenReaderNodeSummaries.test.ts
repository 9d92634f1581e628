/**
 * Tests that node descriptions built from the simulation state match those built from the drawing,
 * throughout a run with many events.
 */
import { describe, expect, it } from 'vitest';
import type { TFunction } from 'i18next';
import { buildStageScene } from '../../../drawing/buildScene';
import {
  CRASH_AND_PARTITION_SCENARIO,
  createTestSession,
  createTestViewOptions,
} from '../../../drawing/testing/fixtures';
import { getNodeSummaries } from './screenReaderNodeSummaries';
import { describeNode, nodeMarkToSummary } from '../../lib/labels/nodeDescriptionsAndLabels';

/** A fake translator that returns the key and its values. */
const t = ((key: string, values?: object) =>
  values === undefined ? key : `${key} ${JSON.stringify(values)}`) as unknown as TFunction;

for (const algorithm of ['raft', 'bully']) {
  describe(`node descriptions for ${algorithm}`, () => {
    it('match the scene throughout the run', async () => {
      const session = await createTestSession({ ...CRASH_AND_PARTITION_SCENARIO, algorithm });
      const view = createTestViewOptions();
      session.seekUs(3_500_000);
      const { length } = session.trace;
      const seen = new Set<string>();
      for (let event = 0; event < length; event += 7) {
        session.seekEvent(event);
        const fromWorld = getNodeSummaries(session).map((node) =>
          describeNode(t, view.words, node),
        );
        const fromScene = buildStageScene(session, view).nodes.map((node) =>
          describeNode(t, view.words, nodeMarkToSummary(node)),
        );
        expect(fromWorld, `event ${event}`).toEqual(fromScene);
        for (const line of fromWorld) seen.add(line);
      }
      const all = [...seen].join('\n');
      expect(all).toContain('stage.node.down');
      expect(all).toContain('stage.node.seated');
      expect(all).toContain('stage.node.believesNone');
      if (algorithm === 'raft') expect(all).toContain('stage.node.votes');
    });
  });
}

it.each([
  ['bully', { variant: 'garcia-molina' }, 'n5'],
  ['chubby', { leaseMs: 300, renewEveryMs: 100 }, 'n1'],
])('give the votes that are drawn for %s with %j', async (algorithm, params, cutOff) => {
  const session = await createTestSession({
    v: 2,
    algorithm,
    params,
    nodes: 5,
    initial: { leader: 'n5' },
    commands: [{ atMs: 100, do: 'partition', groups: [[cutOff], ['rest']] }],
  });
  session.seekUs(1_500_000);
  const { length } = session.trace;
  let counted = 0;
  for (let event = 0; event < length; event++) {
    session.seekEvent(event);
    const summaries = getNodeSummaries(session);
    for (const node of buildStageScene(session, createTestViewOptions()).nodes) {
      const { votes } = summaries.find(({ id }) => id === node.id)!;
      expect(nodeMarkToSummary(node).votes, `${node.id} at event ${event}`).toEqual(votes);
      if (votes !== null) counted += 1;
    }
  }
  expect(counted).toBeGreaterThan(0);
});

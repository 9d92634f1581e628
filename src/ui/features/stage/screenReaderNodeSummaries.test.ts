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

/** Tests that the pointer and the keyboard reach the nodes behind a tag such as "9 more". */
import { describe, expect, it } from 'vitest';
import { buildStageScene } from '../../../drawing/buildScene';
import { createTestViewOptions } from '../../../drawing/testing/fixtures';
import type { Scenario } from '../../../scenario/types';
import { focusNextNode } from '../../features/stage/focusNextNode';
import { createStagePointerStateMachine } from '../../features/stage/stageGestureHandlers';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});

describe.each<[Partial<Scenario>, number, number]>([
  [{ algorithm: 'zookeeper' }, 802, 506],
  [{ algorithm: 'etcd' }, 360, 330],
  [{ workload: { kind: 'orchestrator' } }, 360, 330],
])('%j at %i by %i px', (scenario, width, height) => {
  async function open() {
    const { app } = await openTab(
      await createRunLink({ v: 2, algorithm: 'raft', nodes: 15, seed: '1', ...scenario }),
    );
    app.session.seekUs(500_000);
    const getSelected = () => app.stores.selection.getState().node;
    const scene = () =>
      buildStageScene(
        app.session,
        createTestViewOptions({ width, height, selected: getSelected() }),
      );
    const isDrawn = (node: string | null) => scene().nodes.some(({ id }) => id === node);
    const folded = scene().folded.filter(({ id }) => id.startsWith('n'));
    expect(folded.length).toBeGreaterThan(2);
    return { app, scene, getSelected, isDrawn, folded };
  }

  it('each tap on the tag shows its next node', async () => {
    const { app, scene, getSelected, isDrawn, folded } = await open();
    const pointer = createStagePointerStateMachine(app, {
      scene,
      size: () => ({ width, height }),
      openToolbar: () => {},
      stroke: () => {},
    });
    const shown = app.session.world.candidates.map(() => {
      const tag = scene().folded.find(({ id }) => id.startsWith('n'))!;
      pointer.down(1, tag, { forcesStroke: false, touch: true });
      pointer.up(1, tag);
      return isDrawn(getSelected()) && getSelected();
    });
    expect(shown).toEqual(expect.arrayContaining(folded.map(({ id }) => id)));
  });

  it('the arrow keys visit every node', async () => {
    const { app, isDrawn } = await open();
    const { ids } = app.session.world;
    const visited: string[] = [];
    for (const from of ids) {
      focusNextNode(app, from, 1, (id) => (isDrawn(id) ? { focus: () => visited.push(id) } : null));
      await settle();
    }
    expect(visited).toEqual([...ids.slice(1), ids[0]]);
  });
});

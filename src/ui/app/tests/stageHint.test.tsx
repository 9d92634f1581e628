/** Tests that the invitation to swipe appears only where the picture leaves it a corner. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import { buildStageScene } from '../../../drawing/buildScene';
import { createTestViewOptions } from '../../../drawing/testing/fixtures';
import { StageHint } from '../../features/stage/StageHint';
import { AppContext } from '../../state/context/appContext';
import { setHoveredArea } from '../../state/stores/pointerToolStore';
import { createRunLink, installFakeSite, openTab } from '../testing/appInFakeBrowser';

installFakeSite({});

it.each([
  ['raft', true],
  ['zookeeper', false],
])('invites a swipe across %s: %s', async (algorithm, invites) => {
  const { app } = await openTab(await createRunLink({ v: 2, algorithm, nodes: 5, seed: '1' }));
  const { tool } = app.stores;
  setHoveredArea(tool, 'cluster');
  // Static rendering reads a store's initial state.
  vi.spyOn(tool, 'getInitialState').mockImplementation(tool.getState);
  const scene = buildStageScene(app.session, createTestViewOptions());
  const html = renderToStaticMarkup(
    <AppContext value={app}>
      <StageHint sceneStore={createStore(() => ({ scene, algorithm: null, width: 0, unit: 1 }))} />
    </AppContext>,
  );
  expect(html.includes('is-invitation')).toBe(invites);
});

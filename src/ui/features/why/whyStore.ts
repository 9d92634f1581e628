/** Holds the question about a node's role, and the way back from the step that answers it. */
import { createStore } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';
import { isAfter } from '../../../measure/positions';
import type { Playhead } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { getSeenBy } from '../../state/context/seenBy';

export interface Question {
  readonly app: App;
  readonly node: NodeId;
  readonly playhead: Playhead;
  readonly revision: number;
  readonly seenBy?: NodeId | undefined;
}

/** The shown `event`, and the first question from which the user went back in time. */
type Detour = Question & { readonly event: number };

export const whyStore = createStore<{
  readonly question: Question | null;
  readonly detour: Detour | null;
}>(() => ({ question: null, detour: null }));

const isSameRun = (app: App, asked: Question): boolean =>
  asked.app === app && asked.revision === app.session.revision;

/** A question ends when the playhead moves or the view changes, so that a selected node does not hide their captions. */
export function getAskedNode(app: App): NodeId | null {
  const { question } = whyStore.getState();
  if (question === null || !isSameRun(app, question)) return null;
  if (question.seenBy !== getSeenBy(app)) return null;
  const { event, us } = app.session.playhead;
  const isStill = event === question.playhead.event && us === question.playhead.us;
  return isStill && app.stores.selection.getState().node === question.node ? question.node : null;
}

export function getDetour(app: App): Detour | null {
  const { detour } = whyStore.getState();
  return detour && isSameRun(app, detour) ? detour : null;
}

export function showStep(app: App, node: NodeId, event: number): void {
  const { session, stores, controls } = app;
  const { playhead, revision } = session;
  const detour = { app, node, playhead, revision, ...getDetour(app), event };
  // The node's menu would cover the step.
  stores.selection.setState({ node: null });
  whyStore.setState({ question: null, detour: null });
  controls.seekEvent(event + 1);
  whyStore.setState({ detour });
  const { place } = app.guide.getState();
  // Playing, another scene, or stepping past the question leaves nothing to return to.
  const stop = stores.player.subscribe(({ playing }) => {
    const isCurrent = whyStore.getState().detour === detour;
    const hasLeft = playing || app.guide.getState().place?.number !== place?.number;
    if (isCurrent && !hasLeft && !isAfter(session.playhead, detour.playhead)) return;
    if (isCurrent) whyStore.setState({ detour: null });
    stop();
  });
}

/** Returns false if no step is shown. */
export function returnFromStep(app: App): boolean {
  const detour = getDetour(app);
  if (detour === null) return false;
  app.controls.seekEvent(detour.playhead.event, detour.playhead.us);
  app.stores.selection.setState({ node: detour.node });
  whyStore.setState({ question: { ...detour, seenBy: getSeenBy(app) }, detour: null });
  return true;
}

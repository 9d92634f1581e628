/** Decides whose knowledge the cluster view shows. */
import { useStore } from 'zustand';
import { canSeeAs } from '../../../drawing/node-view/canSeeAs';
import type { NodeId } from '../../../engine/protocol';
import { getModeComparison } from '../modes/modeTransitions';
import type { App } from './appContext';
import { useApp } from './appContext';

/** Returns undefined for the usual picture. A guide shows its compared clusters as they are, and their views beside them. */
export function getSeenBy({ session, stores, guide, mode }: App): NodeId | undefined {
  const guided = getModeComparison(mode.getState()) ? undefined : guide.getState().seenBy;
  const node = guided ?? stores.view.getState().seenBy;
  return canSeeAs(session, node) ? node : undefined;
}

export function useSeenBy(): NodeId | undefined {
  const app = useApp();
  useStore(app.guide);
  useStore(app.stores.player, (state) => state.opened);
  return useStore(app.stores.view, () => getSeenBy(app));
}

/** Also writes the choice to the URL. */
export function setSeenBy({ stores, controls }: App, seenBy: NodeId | undefined): void {
  stores.view.setState({ seenBy });
  controls.changed('moved');
}

/**
 * How a person looks at one run: never part of the run's identity, never in the undo history. Slow
 * state only; what moves is read from the session in the frame loop.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

export type PanelId = 'why' | 'node' | 'events' | 'checks' | 'choosing' | 'done';

export interface ViewState {
  /** Focus hides routine traffic; All shows everything. */
  readonly messages: 'focus' | 'all';
  /** Places of nodes moved by hand, as fractions of the stage. */
  readonly positions: { readonly [node: NodeId]: readonly [number, number] };
  /** A closer look at the stage; null: the whole picture. Never in the run, the link or the undo history. */
  readonly zoom: { readonly scale: number; readonly x: number; readonly y: number } | null;
  readonly panel: PanelId | null;
  /** The timeline (a space-time diagram) stand open; opened by key, they take the focus. */
  readonly timeline: boolean;
  readonly timelineByKey: boolean;
  /** Messages in full, those kept quiet, and how many of these are dashes, as the scene counted them. */
  readonly counts: { readonly shown: number; readonly quiet: number; readonly ticks: number };
  /** The node that the caption speaks of: marked in the picture. */
  readonly spot: NodeId | null;
  /** All nodes whose names stand in the caption: the picture writes them out. */
  readonly named: readonly NodeId[];
}

export type ViewStore = StoreApi<ViewState>;

export function createView(): ViewStore {
  return createStore<ViewState>(() => ({
    messages: 'focus',
    positions: {},
    zoom: null,
    panel: null,
    timeline: false,
    timelineByKey: false,
    counts: { shown: 0, quiet: 0, ticks: 0 },
    spot: null,
    named: [],
  }));
}

/** Places a node by hand; fractions of the stage, 0..1. */
export function placeNode(view: ViewStore, node: NodeId, at: readonly [number, number]): void {
  view.setState(({ positions }) => ({ positions: { ...positions, [node]: at } }));
}

/** Says how many messages the stage draws; no-op while nothing changed. */
export function countMessages(view: ViewStore, now: ViewState['counts']): void {
  const { counts } = view.getState();
  if (counts.shown !== now.shown || counts.quiet !== now.quiet || counts.ticks !== now.ticks) {
    view.setState({ counts: now });
  }
}

/** Says which nodes the caption names; no-op while they are the same. */
export function nameNodes(view: ViewStore, named: readonly NodeId[]): void {
  if (view.getState().named.join(' ') !== named.join(' ')) view.setState({ named });
}

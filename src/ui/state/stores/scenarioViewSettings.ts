/**
 * Applies a scenario's saved view settings when it is opened, and collects the current view
 * settings when it is shared.
 */
import type { SavedViewSettings } from '../../../scenario/types';
import type { RunStores } from './createRunStores';

export function applyScenarioViewSettings(
  stores: RunStores,
  view: SavedViewSettings | undefined,
): void {
  if (view?.messages !== undefined) stores.view.setState({ messages: view.messages });
  if (view?.seats !== undefined) stores.view.setState({ positions: view.seats });
  stores.view.setState({ seenBy: view?.seenBy });
  stores.player.setState({ pace: view?.pace ?? 'auto' });
  if (view?.select !== undefined) stores.selection.setState({ node: view.select });
  if (view?.explain !== undefined)
    stores.view.setState({ panel: 'violation', explained: view.explain });
  else if (view?.windowMs !== undefined) stores.view.setState({ panel: 'steps' });
}

/** Takes back the layout that a scenario brought with it, so that the next scenario does not inherit it. */
export function revertScenarioViewSettings(
  stores: RunStores,
  view: SavedViewSettings | undefined,
): void {
  if (view?.messages !== undefined) stores.view.setState({ messages: 'focus' });
  const { panel, defaultPanel } = stores.view.getState();
  if (view?.windowMs !== undefined && panel === 'steps')
    stores.view.setState({ panel: defaultPanel });
}

/** Returns the view settings that differ from the defaults, or null if none do. `withoutBug`, `replicas` and `windowMs` come from the open scenario. */
export function getNonDefaultViewSettings(
  stores: RunStores,
  { withoutBug, replicas, windowMs }: SavedViewSettings = {},
): SavedViewSettings | null {
  const { messages, positions, panel, explained, seenBy } = stores.view.getState();
  const { pace } = stores.player.getState();
  const { node } = stores.selection.getState();
  const hints: SavedViewSettings = {
    ...(pace !== 'auto' && { pace }),
    ...(messages !== 'focus' && { messages }),
    ...(replicas && { replicas }),
    ...(node !== null && { select: node }),
    ...(seenBy && { seenBy }),
    ...(panel === 'violation' && { explain: explained, ...(withoutBug && { withoutBug }) }),
    ...(panel === 'steps' && windowMs && { windowMs }),
    ...(Object.keys(positions).length > 0 && { seats: positions }),
  };
  return Object.keys(hints).length === 0 ? null : hints;
}

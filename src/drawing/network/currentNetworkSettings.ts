/**
 * Reads the network settings that commands have changed up to the playhead. Cut links are not
 * included, because the simulation state tracks them.
 */
import type { BlockedMessages, NetworkLinkSettings, NodeId } from '../../engine/protocol';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { NetworkSettingsState } from '../../narration/networkSettingsState';
import type { RunView } from '../../session/types';

/**
 * Returns the network settings at the playhead. The result is the same object until a command
 * changes the settings.
 */
export function getCurrentNetworkSettings(run: RunView): NetworkSettingsState {
  return getRunHistory(run).rules.after(run.playhead.event);
}

/** True if a command has changed the link's settings in either direction since the run began. */
export function hasModifiedLinkSettings(
  { everywhere, links }: NetworkSettingsState,
  a: NodeId,
  b: NodeId,
): boolean {
  return Object.keys(everywhere).length > 0 || links.has(`${a}>${b}`) || links.has(`${b}>${a}`);
}

/**
 * Returns the settings of one direction of a link at the playhead: the scenario's values,
 * overridden by later commands.
 */
export function getEffectiveLinkSettings(
  run: RunView,
  from: NodeId,
  to: NodeId,
): NetworkLinkSettings {
  const { links, ...all } = run.scenario.network ?? {};
  const { everywhere, links: set } = getCurrentNetworkSettings(run);
  const { delayMs, loss, duplicate, fifo } = {
    delayMs: [5, 15] as const,
    loss: 0,
    duplicate: 0,
    fifo: false,
    // Textbook timing has other defaults.
    ...(run.scenario.timing && { delayMs: 1, fifo: true }),
    ...all,
    ...links?.[`${from}>${to}`],
    ...everywhere,
    ...set.get(`${from}>${to}`),
  };
  return { delayMs, loss, duplicate, fifo };
}

/** True if a rule that blocks messages applies to traffic from node `a` to node `b`. */
export function doesMessageBlockApplyToLink(
  { from, to }: BlockedMessages,
  a: NodeId,
  b: NodeId,
): boolean {
  return (from === null || from.includes(a)) && (to === null || to.includes(b));
}

/** Returns the message types that are blocked from one node to another. */
export function getBlockedMessageTypes(
  { blocked }: NetworkSettingsState,
  from: NodeId,
  to: NodeId,
): readonly string[] {
  const found = new Set<string>();
  for (const block of blocked) {
    if (doesMessageBlockApplyToLink(block, from, to))
      for (const type of block.types) found.add(type);
  }
  return [...found];
}

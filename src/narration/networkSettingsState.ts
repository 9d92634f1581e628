/**
 * The network settings and blocked message types that commands have set so far. The object is
 * immutable.
 */
import type { BlockedMessages, Fact, LinkName, NetworkLinkSettings } from '../engine/protocol';

export interface NetworkSettingsState {
  /**
   * Rules that commands set for all links, overriding the scenario's rules. Empty if none were set.
   */
  readonly everywhere: NetworkLinkSettings;
  /** Rules set for individual directed links. */
  readonly links: ReadonlyMap<LinkName, NetworkLinkSettings>;
  readonly blocked: readonly BlockedMessages[];
}

export const INITIAL_NETWORK_SETTINGS: NetworkSettingsState = {
  everywhere: {},
  links: new Map(),
  blocked: [],
};

type RulesFact = Extract<Fact, { fact: 'rules' }>;

/**
 * Returns the network settings after a change. Settings for all links also apply to links that have
 * their own settings.
 */
export function applyLinkSettingsChange(
  current: NetworkSettingsState,
  { links: named, rules }: RulesFact,
): NetworkSettingsState {
  const links = new Map(current.links);
  for (const link of named ?? links.keys()) links.set(link, { ...links.get(link), ...rules });
  return named === null
    ? { ...current, links, everywhere: { ...current.everywhere, ...rules } }
    : { ...current, links };
}

/**
 * The link rules and blocked message types that commands have set. The value is accumulated from a
 * run's facts and is immutable: each change creates a new one.
 */
import type { BlockedMessages, Fact, LinkName } from '../engine/protocol';
import type { NetworkLinkSettings } from '../scenario/types';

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
 * Returns the network rules after a `rules` fact. Rules set for all links also apply to links that
 * have their own rules.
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

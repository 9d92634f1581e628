/** Separates the fixed delays of single network links from the other network settings. */
import type { NodeId } from '../../engine/protocol';
import type { NetworkConfig } from '../types';

export interface LinkDelay {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly delayMs: number;
  readonly isOneWay: boolean;
}

/** Two directions with the same delay are listed once. */
export function listLinkDelays({ links = {} }: NetworkConfig = {}): readonly LinkDelay[] {
  const names = Object.keys(links);
  return Object.entries(links).flatMap(([name, { delayMs }], at) => {
    const [from = '', to = ''] = name.split('>');
    const back = `${to}>${from}`;
    const isOneWay = links[back]?.delayMs !== delayMs;
    const isListed = typeof delayMs === 'number' && (isOneWay || at < names.indexOf(back));
    return isListed ? { from, to, delayMs, isOneWay } : [];
  });
}

export function addLinkDelays(network: NetworkConfig, delays: readonly LinkDelay[]): NetworkConfig {
  const links = { ...network.links };
  for (const { from, to, delayMs, isOneWay } of delays)
    for (const name of isOneWay ? [`${from}>${to}`] : [`${from}>${to}`, `${to}>${from}`])
      links[name] = { ...links[name], delayMs };
  return delays.length === 0 ? network : { ...network, links };
}

/** Returns the settings that `listLinkDelays` does not cover. */
export function omitLinkDelays({ links = {}, ...shared }: NetworkConfig = {}): NetworkConfig {
  const others = Object.entries(links).flatMap(([name, settings]) => {
    const { delayMs, ...rest } = settings;
    const kept = typeof delayMs === 'number' ? rest : settings;
    return Object.keys(kept).length === 0 ? [] : [[name, kept] as const];
  });
  return others.length === 0 ? shared : { ...shared, links: Object.fromEntries(others) };
}

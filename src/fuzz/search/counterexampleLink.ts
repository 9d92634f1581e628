/** Share links for counterexamples. */
import type { Algorithm } from '../../engine/protocol';
import { encodeShareLink } from '../../scenario/links/shareLink';
import { getCurrentVersions } from '../../scenario/versions/simulatorVersions';
import type { Scenario } from '../../scenario/types';
import type { SearchResult } from './types';

/** The report of `conclave fuzz`. `link` is null if there is no scenario, or if it is too large. */
export type FuzzResult = SearchResult & { readonly link: string | null };

/** Returns null if the scenario is too large for a link. */
export function createScenarioLink(scenario: Scenario, algorithm: Algorithm): string | null {
  const link = encodeShareLink({ scenario, made: getCurrentVersions(algorithm) });
  return link.ok ? link.value : null;
}

export function addLinkToResult(result: SearchResult, algorithm: Algorithm): FuzzResult {
  return { ...result, link: result.found ? createScenarioLink(result.scenario, algorithm) : null };
}

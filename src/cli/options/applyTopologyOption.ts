/** Applies `--topology`, which replaces the topology of a scenario or gives one to a program. */
import type { TopologySpec } from '../../engine/protocol';
import { parseEdges } from '../../scenario/exercise/parseEdges';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { matchIgnoringCase } from '../../scenario/validation/fuzzyMatch';
import type { LoadedScenario } from '../../scenario/loadScenario';
import { TOPOLOGY_KINDS } from '../../scenario/schema/topologySchema';
import type { Result, Scenario } from '../../scenario/types';
import { validateScenario } from '../../scenario/validation/validateScenario';
import { createUsageError } from '../exitCodesAndErrors';

function parseTopology(text: string, { nodes }: Scenario): TopologySpec {
  const kind = matchIgnoringCase(text, TOPOLOGY_KINDS);
  if (kind !== null) return { kind: kind as (typeof TOPOLOGY_KINDS)[number] };
  const edges = parseEdges(
    text,
    getCandidateIds(nodes).map((id) => ({ id })),
  );
  if (edges.ok) return { edges: edges.value };
  throw createUsageError(
    `--topology must be one of ${TOPOLOGY_KINDS.join(', ')}, or edges such as 1-2,2-3. ${edges.problems[0]?.problem}`,
  );
}

/** The result is another run, so it has neither the original's highlight nor its saved position. */
export function applyTopologyOption(
  { scenario, algorithm }: LoadedScenario,
  text: string,
): Result<LoadedScenario> {
  const { point: _point, watch: _watch, view: _view, ...rest } = scenario;
  const topology = parseTopology(text, scenario);
  const checked = validateScenario({ ...rest, topology }, algorithm, 'link');
  return checked.ok
    ? { ...checked, value: { scenario: checked.value, algorithm, made: null } }
    : checked;
}

/**
 * Orchestrator metrics, such as API server uptime, computed from the events recorded during a run.
 */
import type { Fact, NodeId, Micros, WorldView } from '../../engine/protocol';

/** Returns the total time up to `us` in which a node was crashed or switched off. */
function computeDowntimeUs(node: NodeId, facts: readonly Fact[], us: Micros): Micros {
  let total = 0;
  let since: Micros | null = null;
  for (const fact of facts) {
    if (fact.us > us) break;
    if (!('node' in fact) || fact.node !== node) continue;
    const isOff = fact.fact === 'role' && fact.role === 'switchedOff';
    if (fact.fact === 'crashed' || isOff) since ??= fact.us;
    // An API server counts as up again when it restarts or is told to resume serving.
    const isBack = fact.fact === 'up' || (fact.fact === 'role' && fact.role === 'inService');
    if (!isBack || since === null) continue;
    total += fact.us - since;
    since = null;
  }
  return since === null ? total : total + us - since;
}

/** Counts automatic restarts, excluding those that the user or the scenario requested. */
function countRespawns(facts: readonly Fact[]): number {
  const commanded = new Set(facts.flatMap((fact) => (fact.fact === 'command' ? [fact.event] : [])));
  return facts.filter((fact) => fact.fact === 'up' && !commanded.has(fact.event)).length;
}

/**
 * `apiUptime` is the fraction of total API server time spent serving, from 0 to 1, and `apiDownMs`
 * is the remaining time. `apisUp` counts the API servers that are up now. `respawns` counts
 * automatic restarts of any node.
 */
export function computeMetrics(
  world: WorldView,
  facts: readonly Fact[],
  us: Micros,
): { readonly [name: string]: number } {
  const apis = world.ids.filter((id) => world.node(id).kind === 'api');
  const down = apis.reduce((total, id) => total + computeDowntimeUs(id, facts, us), 0);
  const totalUs = apis.length * us;
  return {
    apiUptime: totalUs === 0 ? 1 : Math.round((10_000 * (totalUs - down)) / totalUs) / 10_000,
    apiDownMs: down / 1000,
    apisUp: apis.filter((id) => world.node(id).up).length,
    respawns: countRespawns(facts),
  };
}

/** API downtime keeps growing while any API server is crashed or switched off. */
export function listStillGrowingMetrics(world: WorldView): readonly string[] {
  const isDown = world.ids.some((id) => {
    const { kind, up, role } = world.node(id);
    return kind === 'api' && (!up || role === 'switchedOff');
  });
  return isDown ? ['apiDownMs'] : [];
}

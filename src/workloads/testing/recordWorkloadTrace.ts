/** Golden traces of workloads: a run as text, so that any change in behavior shows up as a readable diff. */
import type { Fact, Step } from '../../engine/protocol';
import { Kernel } from '../../engine/kernel';
import { formatGoldenTrace } from '../../engine/testing/formatGoldenTrace';
import { Trace } from '../../engine/packedTrace';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { loadScenarioDocument } from '../../scenario/loadScenario';

/**
 * Runs a scenario to its end. `onStep` is called during each step, before later steps change the
 * cluster state.
 */
export async function runScenarioDocument(
  document: unknown,
  onStep: (step: Step) => void,
): Promise<readonly Fact[]> {
  const loaded = await loadScenarioDocument(document, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const spec = buildRunSpec(loaded.value.scenario, loaded.value.algorithm);
  const kernel = new Kernel(spec);
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  kernel.observe({ trace, facts, reasons: true, onStep });
  while (kernel.step());
  return facts;
}

/**
 * Returns the trace of a workload on three Raft nodes with an established leader and few
 * heartbeats.
 */
export async function recordWorkloadTraceOnRaft(scenario: object): Promise<string> {
  const document = {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    params: { heartbeatMs: 120 },
    initial: { leader: 'n1' },
    ...scenario,
  };
  const steps: Step[] = [];
  const facts = await runScenarioDocument(document, (step) => steps.push(step));
  return formatGoldenTrace(steps, facts);
}

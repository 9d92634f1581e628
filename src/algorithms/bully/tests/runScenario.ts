/**
 * Test helpers that run a Bully scenario up to a given time. Every property is checked on every
 * event and evaluated as in the UI.
 */
import { Kernel } from '../../../engine/kernel';
import type { Algorithm, Fact, NodeId, Step } from '../../../engine/protocol';
import type { RunSpec } from '../../../engine/types/runSpec';
import { Trace } from '../../../engine/packedTrace';
import { properties } from '../properties';
import { PropertyMonitor } from '../../../properties/propertyMonitor';
import type { PropertyResult, Property, CheckerRunInfo } from '../../../properties/types';
import { buildRunSpec } from '../../../scenario/buildRunSpec';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import type { Scenario } from '../../../scenario/types';
import { algorithm as bully } from '../index';
import type { State } from '../protocol/types';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

/** A simulation run that a test can advance and inspect. */
export interface TestRun {
  readonly kernel: Kernel;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  readonly monitor: PropertyMonitor;
  /** Advances the run to the given time in ms. */
  to(ms: number): TestRun;
  state(node: NodeId): State;
  /** The nodes that have the given role, in list order. */
  nodesInRole(role: string): readonly NodeId[];
  /** Each live node and the leader it follows, in list order, formatted as `n1>n5`. */
  beliefs(): readonly string[];
  /** The messages of this type sent so far, formatted as `n1>n5@500` with the time in ms. */
  sends(type: string): readonly string[];
  /** The leadership periods started so far, formatted as `n5@500` with the time in ms. */
  leaderships(): readonly string[];
  findings(): readonly PropertyResult[];
  finding(id: string): PropertyResult | undefined;
}

function getDelayBounds(spec: RunSpec): CheckerRunInfo['delayUs'] {
  const all = [spec.link, ...spec.links.values()].map(({ delay }) => delay);
  const bounds = all.map((delay) => {
    if (delay.dist === 'fixed') return [delay.us, delay.us];
    if (delay.dist === 'uniform') return [delay.loUs, delay.hiUs];
    return [delay.minUs, Infinity];
  });
  return {
    min: Math.min(...bounds.map(([lo]) => lo ?? 0)),
    max: Math.max(...bounds.map(([, hi]) => hi ?? 0)),
  };
}

export function createCheckerRunInfo(spec: RunSpec): CheckerRunInfo {
  const ranks = new Map(spec.actors.map((actor) => [actor.id, actor.priority]));
  return {
    algorithm: spec.algorithm.id,
    candidates: spec.actors.map((actor) => actor.id),
    params: spec.params,
    delayUs: getDelayBounds(spec),
    writeUsMax: spec.disk.hiUs,
    rank: (id) => ranks.get(id) ?? 0,
  };
}

function createMonitor(spec: RunSpec, trace: Trace, checked: readonly Property[]): PropertyMonitor {
  const sends = {
    sentUsOf: (sent: number) => trace.sent(sent).sentUs,
    fateOf: (sent: number) => trace.sent(sent).fate,
    isCopy: (sent: number) => trace.sent(sent).name.endsWith('b'),
    linkOf: (sent: number) => {
      const { from, to } = trace.sent(sent);
      const at = (id: NodeId): number => spec.actors.findIndex((actor) => actor.id === id);
      return at(from) * spec.actors.length + at(to);
    },
  };
  const ppm = [...spec.clocks.values()].map((clock) => clock.ppm);
  return new PropertyMonitor(createCheckerRunInfo(spec), ppm, checked, sends);
}

/** Creates a run from a specification. Properties are checked on every step. */
export function createTestRun(spec: RunSpec, checked: readonly Property[] = properties): TestRun {
  const kernel = new Kernel(spec);
  const steps: Step[] = [];
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map((actor) => actor.id));
  const monitor = createMonitor(spec, trace, checked);
  kernel.observe({
    trace,
    facts,
    reasons: true,
    onStep: (step) => {
      steps.push(step);
      monitor.see(step, facts);
    },
  });
  const { view } = kernel;
  const findings = (): readonly PropertyResult[] =>
    monitor.findings(view, kernel.us, kernel.flights()[0]?.sentUs ?? null);
  const at = (us: number): string => `@${us / 1000}`;
  const run: TestRun = {
    kernel,
    steps,
    facts,
    monitor,
    to: (ms) => {
      for (let next = kernel.nextUs(); next !== null && next <= ms * 1000; next = kernel.nextUs()) {
        kernel.step();
      }
      return run;
    },
    state: (node) => view.node(node).state as State,
    nodesInRole: (role) => view.candidates.filter((id) => view.node(id).role === role),
    beliefs: () =>
      view.candidates
        .filter((id) => view.node(id).up)
        .map((id) => `${id}>${view.node(id).belief.leader ?? ''}`),
    sends: (type) =>
      steps.flatMap((step) =>
        step.effects.flatMap((effect) =>
          effect.do === 'send' && effect.message.type === type
            ? [`${step.node ?? ''}>${effect.to}${at(step.event.us)}`]
            : [],
        ),
      ),
    leaderships: () =>
      facts.flatMap((fact) => (fact.fact === 'seated' ? [`${fact.node}${at(fact.us)}`] : [])),
    findings,
    finding: (id) => findings().find((one) => one.id === id),
  };
  return run;
}

/** Creates a run from a scenario, optionally with a modified version of Bully. */
export function startScenarioRun(scenario: Scenario, algorithm: Algorithm = bully): TestRun {
  return createTestRun(buildRunSpec(scenario, algorithm));
}

/** Creates a run from a preset, after validating it like any other scenario. */
export function startPresetRun(id: string): TestRun {
  const preset = getAlgorithmPresets(bully).find((one) => one.id === id);
  const checked = validateScenario(preset?.scenario, bully, 'link');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return startScenarioRun(checked.value);
}

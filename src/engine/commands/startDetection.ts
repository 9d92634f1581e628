/** The `detect` command, which turns on the failure detection that textbook timing leaves off. */
import { getNetworkDelayBounds } from '../network/networkDelay';
import type { EffectExecutor } from '../nodes/handlerEffectExecutor';
import { changeSharedParams } from '../nodes/nodeParams';
import type { ScenarioParams } from './applyParamChanges';
import type { FailureDetection, LayerState } from '../protocol';
import type { World } from '../simulationState';
import { SteadyStateDetector } from '../steadyState';
import type { RunSpec } from '../types/runSpec';
import type { CommandResult } from './commandTargetResolver';
import type { Actor } from '../nodes/simulatedNode';

/** True if the run begins without some of its algorithm's failure detection. */
export function startsWithoutDetection({
  algorithm,
  actors,
  backgroundTimers,
  params,
}: RunSpec): boolean {
  const detection = algorithm.textbookTiming?.detection;
  const isOff = (timer: string): boolean =>
    detection?.timers[timer] !== undefined &&
    actors.some(({ candidate, startedTimers }) => candidate && !startedTimers?.includes(timer));
  return detection?.isOff?.(params) ?? backgroundTimers?.some(isOff) ?? false;
}

function chooseParams(
  { spec, paramTable, links, actors }: World,
  detection: FailureDetection,
): ScenarioParams {
  const { given: current, overrides } = paramTable;
  const getShared = (name: string) =>
    spec.givenNames?.includes(name) || current[name] !== spec.given[name]
      ? current[name]
      : undefined;
  const delayUs =
    Math.max(1000, ...links.save().rules.map(({ delay }) => getNetworkDelayBounds(delay).max)) +
    Math.max(...actors.map(({ writeTime }) => writeTime.hiUs));
  const chosen = detection.getParams({
    delayMs: Math.ceil(delayUs / 1000),
    nodes: actors.length,
    current,
    getGivenMs: (name) =>
      Math.max(...overrides.flatMap((own) => (own?.[name] ?? getShared(name) ?? 0) as number)) ||
      undefined,
  });
  const kept = spec.algorithm.params.filter(
    ({ name }) => chosen[name] !== null && getShared(name) !== undefined,
  );
  return {
    ...chosen,
    ...Object.fromEntries(kept.map(({ name }) => [name, current[name] ?? null])),
  };
}

/** Lets the node set the timers that the command has turned on, unless they are running. */
export function startDetectionTimers(
  detection: FailureDetection,
  effects: EffectExecutor,
  actor: Actor,
  state: LayerState,
): void {
  for (const { name, armed, part } of actor.candidate ? actor.slots : [])
    if (!armed && part === 0) detection.timers[name]?.(state, effects.contextOf(actor, 0));
}

/** During a disk write, the timers wait for the write, and follow the state that comes with it. */
function startTimersBetweenSteps(
  detection: FailureDetection,
  effects: EffectExecutor,
  actor: Actor,
): void {
  const { writing } = actor;
  const runtime = actor.parts[0]!;
  const start = (state: LayerState) =>
    effects.deferEffects(actor, () => startDetectionTimers(detection, effects, actor, state));
  runtime.state = runtime.part.copyState(runtime.state);
  start(runtime.state);
  if (writing === null) return;
  const written = runtime.part.copyState(writing.states[0]!);
  actor.writing = {
    ...writing,
    states: writing.states.with(0, written),
    effects: [...writing.effects, ...start(written)],
  };
}

export function startDetection(world: World, effects: EffectExecutor): CommandResult {
  const { spec, actors } = world;
  const detection = spec.algorithm.textbookTiming?.detection;
  if (detection === undefined || world.detection !== null || !startsWithoutDetection(spec))
    return 'noDetectionOff';
  world.setParamTable(
    changeSharedParams(spec.algorithm, world.paramTable, chooseParams(world, detection)),
  );
  world.fact({ fact: 'params', params: world.paramTable.given });
  world.detection = detection;
  world.steadyState = detection.neverSuspends ? null : new SteadyStateDetector(spec);
  for (const actor of actors) if (actor.started) startTimersBetweenSteps(detection, effects, actor);
  // A command's step belongs to no node, so it lists no timers.
  world.effects &&= [];
  return { actors };
}

/** Makes a branch of a run: the same past up to the playhead, and then no script and no time limit. */
import type { Command, CommandAction } from '../../engine/protocol';
import { withFixedKey } from '../../scenario/commandKey';
import type { Scenario } from '../../scenario/types';
import type { CommandRecord, Playhead, RunView } from '../types';
import { createManualCommand } from './commandLog';

export interface RunBranch {
  /** Includes the user's commands so far, and those that let the cluster react to faults. */
  readonly scenario: Scenario;
  /** Where to act. Open the scenario at `event`, and then seek to `us` only if that is later. */
  readonly playhead: Playhead;
  /** True if the algorithm has no failure detection, so that no node will notice a fault. */
  readonly hasNoDetection: boolean;
}

const listExecuted = ({ commands, playhead }: RunView): readonly CommandRecord[] =>
  commands.filter(({ outcome }) => outcome !== null && outcome.event < playhead.event);

/** True if the script holds events back, which nothing would release in a branch. */
function isHeldByScript(run: RunView): boolean {
  const hold = run.facts.findLast(
    ({ fact, event }) => fact === 'holding' && event < run.playhead.event,
  );
  return (
    run.world.holding.length > 0 &&
    run.commands.some(
      ({ origin, outcome }) => origin === 'script' && outcome?.event === hold?.event,
    )
  );
}

/** The commands keep their random streams and their order, and precede any that is added at the playhead. */
function keepPast(run: RunView): readonly Command[] {
  const executed = listExecuted(run);
  const ids = new Set(executed.map(({ command }) => command.id));
  return executed.map(({ command, index, us, outcome }, place) => {
    const keyed = place === index || ids.has(`#${index}`) ? command : withFixedKey(command, index);
    const after = outcome!.event - run.trace.countAt(us - 1);
    return (command.after ?? 0) > after ? { ...keyed, after } : keyed;
  });
}

/** A branch can be branched again, also from before the point at which it began. */
export function branchRun(run: RunView): RunBranch {
  const { name: _name, about: _about, notes: _notes, watch: _watch, ...untitled } = run.scenario;
  const { point: _point, view: _view, counting: _counting, untilMs: _until, ...setup } = untitled;
  const { event, us } = run.playhead;
  const after = event - run.trace.countAt(us - 1);
  const actions: CommandAction[] = isHeldByScript(run) ? [{ do: 'unhold' }] : [];
  const added = actions.map((action, place) => createManualCommand(action, us, after + place));
  const cutsScript = run.commands.some(
    ({ origin, outcome }) => origin === 'script' && (outcome?.event ?? event) >= event,
  );
  return {
    scenario: {
      ...setup,
      commands: [...keepPast(run), ...added],
      branch: cutsScript ? { scriptEndMs: us / 1000 } : (setup.branch ?? {}),
    },
    playhead: { event: event + added.length, us },
    hasNoDetection:
      run.algorithm.matchDetection === undefined && run.algorithm.program === undefined,
  };
}

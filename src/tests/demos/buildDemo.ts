/** Builds random demos the way a lecturer does: by stepping through a run, and acting where it rests. */

import { iterateStops } from '../../comments/iterateStops';
import { simulateStops } from '../../comments/listStops';
import type { Stop } from '../../comments/stopTypes';
import type { CommandAction } from '../../engine/protocol';
import { RandomStream } from '../../lib/seededRandomStream';
import { getStatus } from '../../measure/measureAtPlayhead';
import type { Scenario } from '../../scenario/types';
import { listMoves } from '../../session/moves/listMoves';
import { playMove } from '../../session/moves/playMove';
import { seekSessionToPosition } from '../../session/seekSessionToPosition';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import type { Session } from '../../session/types';

export const MAIN_ALGORITHMS = ['bully', 'ring', 'successor-watch', 'chubby', 'raft'] as const;

/** `new leader` is where Page Down stops. At every place but the outcome, the fault shares its instant with a step. */
const PLACES = ['outcome', 'new leader', 'stop', 'mid-election', 'held'] as const;

export interface Demo {
  /** It has the faults as the user's commands, and no end time. */
  readonly scenario: Scenario;
  /** Where each fault was injected. */
  readonly places: readonly (typeof PLACES)[number][];
}

type Choose = <T>(items: readonly T[]) => T | undefined;

/** Lists the stops from the playhead up to the next outcome. */
function listStopsAhead(run: Session): readonly Stop[] {
  simulateStops(run);
  const stops: Stop[] = [];
  for (const stop of iterateStops(run, run.playhead.event, 1)) {
    if (stop.event === run.playhead.event && stop.us <= run.playhead.us) continue;
    if (stops.push(stop) === 30 || stop.kinds.includes('outcome')) break;
  }
  return stops;
}

function chooseFault(run: Session, choose: Choose): CommandAction {
  const { candidates, node } = run.world;
  const live = candidates.filter((id) => node(id).up);
  const down = candidates.filter((id) => !node(id).up);
  const target = getStatus(run).working ?? live.at(-1);
  const rest = candidates.filter((id) => id !== target);
  const isCut = run.commands.findLast(({ command }) => /^(partition|heal)$/.test(command.do));
  const crashes = [target, target, choose(live)].flatMap((id) =>
    id === undefined ? [] : ({ do: 'crash', node: id } as const),
  );
  const others: (CommandAction | false)[] = [
    down.length > 0 && { do: 'restart', node: choose(down)! },
    live.length > 0 && { do: 'timeout', node: choose(live)! },
    isCut?.command.do === 'partition'
      ? { do: 'heal' }
      : target !== undefined && { do: 'partition', groups: [[target], rest] },
  ];
  return choose([...crashes, ...others.filter((one) => one !== false)])!;
}

function actAmongHeldMoves(run: Session, choose: Choose): void {
  const deliverSome = (): void => {
    for (let left = choose([1, 2, 4, 8])!; left > 0; left--) {
      const move =
        choose(listMoves(run, (one) => one.do === 'deliver')) ??
        choose(listMoves(run, (one) => one.do === 'timeout'));
      if (move) playMove(run, move.command);
    }
  };
  playMove(run, { do: 'hold' });
  deliverSome();
  playMove(run, chooseFault(run, choose));
  deliverSome();
  playMove(run, { do: 'unhold' });
}

/** Returns a demo with two to four faults. The first follows the first election. */
export async function buildDemo(algorithm: string, seed: number): Promise<Demo> {
  const random = new RandomStream(`demo ${algorithm} ${seed}`);
  const choose: Choose = (items) => items[random.between(0, items.length - 1)];
  const run = await openScenarioDocument({ algorithm, nodes: choose([3, 5, 5]), seed: `${seed}` });
  const places = Array.from({ length: choose([2, 3, 4])! }, (_, at) =>
    choose(at === 0 ? PLACES.slice(0, 2) : PLACES),
  ) as Demo['places'];
  for (const place of places) {
    const stops = listStopsAhead(run);
    const { event } = run.playhead;
    const elected = run.leadershipPeriods.find(({ fromEvent }) => fromEvent >= event);
    const isElecting = (one: Stop): boolean =>
      one.step !== null && one.event <= (elected?.fromEvent ?? Infinity);
    const position = {
      outcome: stops.at(-1),
      'new leader': elected ? { event: elected.fromEvent + 1, us: elected.fromUs } : stops.at(-1),
      stop: choose(stops),
      'mid-election': choose(stops.filter(isElecting)),
      held: choose(stops),
    }[place];
    if (position) seekSessionToPosition(run, { event: position.event, us: position.us });
    if (place === 'held') actAmongHeldMoves(run, choose);
    else playMove(run, chooseFault(run, choose));
  }
  return { scenario: run.toScenario(), places };
}

/** Helps to play a learner's moves again, one at a time. */
import type { Algorithm, Command, CommandAction } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../../session/createSession';
import type { PlayedMove } from '../../session/moves/playedMoves';
import { toPlayedMove } from '../../session/moves/playedMoves';
import type { RunView, Session } from '../../session/types';

export function openWithoutMoves(scenario: Scenario, algorithm: Algorithm): Session {
  const commands = (scenario.commands ?? []).filter(({ origin }) => origin !== 'hand');
  return createSession({ ...scenario, commands }, algorithm);
}

/** Leaves out when the command was given, and by whom. */
export const getAction = ({
  atMs: _atMs,
  after: _after,
  id: _id,
  origin: _origin,
  ...action
}: Command): CommandAction => action;

/** Lists the learner's moves before `end`, including the faults that a lenient task allows. */
export const listOwnMoves = (run: RunView, end = run.playhead): readonly PlayedMove[] =>
  run.commands
    .filter(
      ({ origin, outcome }) => origin === 'hand' && outcome !== null && outcome.event < end.event,
    )
    .map((record) => toPlayedMove(run, record))
    .sort((a, b) => a.first - b.first);

/**
 * The moves made in each puzzle. They last until the tab closes, so that the next class or the next user
 * of a computer does not open the solution. Homework stores its own.
 */
import * as z from 'zod/mini';
import type { CommandAction } from '../../../../engine/protocol';
import type { SceneDryRun } from '../../../../lessons';
import { getAction } from '../../../../lessons/puzzles/replayMoves';
import { getUserCommands } from '../../../../lessons/submission';
import { hashText } from '../../../../lib/rollingHash';
import { stringifySorted } from '../../../../scenario/schema/canonicalKeyOrder';
import type { Session } from '../../../../session/types';
import { createStoredStore } from '../../../lib/storedStore';

type SavedMoves = Readonly<Record<string, readonly CommandAction[]>>;
type Puzzle = Pick<SceneDryRun['scene'], 'scenario' | 'scene'>;

const schema = z.record(z.string(), z.array(z.looseObject({ do: z.string() })));

export const puzzleMoveStore = createStoredStore<SavedMoves>({
  key: 'puzzleMoves',
  lifetime: 'tab',
  initial: {},
  parse: (stored) => schema.parse(stored) as SavedMoves,
});

const identify = ({ scenario, scene }: Puzzle): number =>
  hashText(stringifySorted([scenario, scene.title]));

export const readMoves = (puzzle: Puzzle): readonly CommandAction[] =>
  puzzleMoveStore.read()[identify(puzzle)] ?? [];

/** Without a session, removes the puzzle's moves. */
export function saveMoves(puzzle: Puzzle, session?: Session): void {
  const moves = session ? getUserCommands(session.toScenario()).map(getAction) : [];
  const key = identify(puzzle);
  const { [key]: before = [], ...others } = puzzleMoveStore.read();
  if (JSON.stringify(before) !== JSON.stringify(moves))
    puzzleMoveStore.save(moves.length === 0 ? others : { ...others, [key]: moves });
}

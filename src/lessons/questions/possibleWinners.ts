/** Finds the servers whose logs let them win an election, with the algorithm's vote predictor. */
import type { Algorithm, NodeId, VotePredictor, WorldView } from '../../engine/protocol';
import { getNamedVariant, getVariantPresentation } from '../../scenario/exercise/definitions';
import type { Scenario } from '../../scenario/types';
import type { RunView } from '../../session/types';

/** The predictors that have been loaded, by the function that loads them. */
const predictors = new WeakMap<object, VotePredictor>();

/** Loads the algorithm's vote predictor, if it has one, so that answers can be computed synchronously. */
export async function loadVotePredictor(scenario: Scenario, algorithm: Algorithm): Promise<void> {
  const load = getVariantPresentation(algorithm, getNamedVariant(scenario)).logs?.loadVotePredictor;
  if (load !== undefined && !predictors.has(load))
    predictors.set(load, (await load()).votePredictor);
}

export function findVotePredictor({ algorithm }: RunView): VotePredictor | undefined {
  const load = algorithm.presentation.logs?.loadVotePredictor;
  return load && predictors.get(load);
}

/** Returns undefined unless the logs decide who can win. */
export function findWinnerTest(run: RunView): VotePredictor['canWinNewTerm'] {
  return findVotePredictor(run)?.canWinNewTerm;
}

/** Returns the servers: the nodes that have a log, or else the candidates. */
export function listServers({ algorithm, world }: RunView): readonly NodeId[] {
  const kind = algorithm.presentation.logs?.kind;
  return kind === undefined
    ? world.candidates
    : world.ids.filter((id) => world.node(id).kind === kind);
}

export function listPossibleWinners(run: RunView, world: WorldView): readonly NodeId[] | null {
  const canWin = findWinnerTest(run);
  if (canWin === undefined) return null;
  const servers = listServers(run);
  return servers.filter(
    (id) =>
      world.node(id).up &&
      canWin(world, servers, id, run.algorithm.formerBehavior?.overlooksIgnoredPreVotes),
  );
}

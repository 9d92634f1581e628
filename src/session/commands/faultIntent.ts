/**
 * Records what a user's action means, so that it applies to runs with other leaders. Nodes are named
 * by role, and the engine resolves the roles in each run.
 */
import { choosesOrder } from '../../engine/commands/commandTable';
import { findLastNaming, findTargetLeader, listFollowers } from '../../engine/nodes/nodeRoles';
import { findLockHolder } from '../../engine/lockHolder';
import type {
  Algorithm,
  Command,
  CommandAction,
  CommandTarget,
  NodeId,
} from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import { mapNodesInCommands } from '../../scenario/editing/mapNodes';
import type { Scenario } from '../../scenario/types';
import { validateScenario } from '../../scenario/validation/validateScenario';
import { hasRandomTarget, withFixedKey } from '../../scenario/commandKey';
import { createSession } from '../createSession';
import type { RunView, Session } from '../types';

/** The ID lets later actions refer to this one's targets. */
export type Intent = CommandAction & { readonly id: string };

/** If the sides list every node, the largest becomes `rest`, which also covers another cluster's servers. */
function withRest(sides: readonly (readonly CommandTarget[])[], ids: readonly NodeId[]) {
  if (!ids.every((id) => sides.flat().includes(id))) return sides;
  const largest = sides.reduce((best, side) => (side.length >= best.length ? side : best));
  return [...sides.filter((side) => side !== largest), ['rest']];
}

/**
 * Returns the command target that selects this node now. A node that no role describes keeps its ID.
 * A repair is meant for the target of the fault, even if that node leads.
 */
export function getNodeRole(
  { world, algorithm, scenario }: RunView,
  id: NodeId,
  isRepair: boolean,
): string {
  const { candidate, paused } = world.node(id);
  const holder = findLockHolder(algorithm, world);
  if (!candidate && holder === undefined) return id;
  const leader = findTargetLeader(world, scenario.initial?.leader);
  const named = findLastNaming(world, ({ nodes }) => nodes.includes(id));
  // Another run may already have replaced a paused leader.
  if ((id === leader || id === holder) && !paused && !(isRepair && named))
    return id === leader ? 'leader' : 'lock:holder';
  if (named !== null)
    return `target:${named.key}${named.nodes.length > 1 ? `:${named.nodes.indexOf(id) + 1}` : ''}`;
  const rank = listFollowers(world, leader).indexOf(id);
  return rank < 0 ? id : `follower:${rank + 1}`;
}

/** Names the action's nodes by their roles at the playhead. */
export function recordIntent(action: CommandAction, run: RunView): Intent {
  const { world, commands, playhead } = run;
  // Acting in the past drops the user's later commands.
  const kept = commands.filter(
    ({ origin, outcome }) =>
      origin !== 'hand' || (outcome !== null && outcome.event < playhead.event),
  );
  let number = kept.length + 1;
  while (kept.some(({ command }) => command.id === `action-${number}`)) number++;
  const whole =
    action.do === 'partition' ? { ...action, groups: withRest(action.groups, world.ids) } : action;
  const getRole = (name: string): string =>
    world.ids.includes(name) ? getNodeRole(run, name, action.do === 'join') : name;
  const [byRole] = mapNodesInCommands([whole as Command], getRole) as [Command];
  // These hold plain IDs, not targets.
  const literal = Object.entries(action).filter(([key]) =>
    ['args', 'key', 'message'].includes(key),
  );
  return { id: `action-${number}`, ...byRole, ...Object.fromEntries(literal) };
}

/** Aims an action on the crowned node of one cluster at the crowned node of another. */
export function adaptIntent<T extends CommandAction>(intent: T, from: RunView, to: RunView): T {
  if (hasPrimary(from) === hasPrimary(to)) return intent;
  const [theirs, own] = hasPrimary(to) ? ['leader', 'lock:holder'] : ['lock:holder', 'leader'];
  const rename = (name: string): string => (name === theirs ? own : name);
  return mapNodesInCommands([intent as unknown as Command], rename)[0] as unknown as T;
}

/** A message or a held event exists in one run only. */
export const isTiedToRun = (action: CommandAction): boolean =>
  'message' in action || choosesOrder(action);

/**
 * False if the cluster has no such node, timer, message type, parameter or service. The scenario
 * must include the user's earlier commands, which an intent can refer to.
 */
export function canApplyIntent(
  intent: CommandAction,
  scenario: Scenario,
  algorithm: Algorithm,
): boolean {
  if (isTiedToRun(intent)) return false;
  if (algorithm.storeLeader === undefined && JSON.stringify(intent).includes('"store-leader"'))
    return false;
  const { id: _, ...action } = intent as Intent;
  const commands = [...(scenario.commands ?? []), { ...action, atMs: 0 }];
  return validateScenario({ ...scenario, commands }, algorithm, 'link').ok;
}

/**
 * Returns the run's scenario with the intent of each of the user's commands, by repeating them where
 * they happened. This also converts links whose commands name node IDs.
 */
export function withRecordedIntents(run: Session): Scenario {
  const scenario = run.toScenario();
  const manual = run.commands.filter(({ origin }) => origin === 'hand');
  if (manual.length === 0) return scenario;
  // The page's own run must not be computed ahead.
  const open = (document: Scenario): Session => createSession(document, run.algorithm, 0, () => []);
  const original = open(scenario);
  original.computeTo(Math.max(...manual.map(({ us }) => us)), Infinity);
  const copy = open({
    ...scenario,
    commands: scenario.commands!.filter(({ origin }) => origin !== 'hand'),
  });
  for (const [index, { origin, command, outcome }] of original.commands.entries()) {
    if (origin !== 'hand' || outcome === null) continue;
    const keyed = hasRandomTarget(command) ? withFixedKey(command, index) : command;
    const { atMs: _at, after: _after, origin: _origin, ...action } = keyed;
    copy.seekEvent(outcome.event);
    copy.advanceTo(outcome.us, 0);
    copy.act(recordIntent(action, copy));
  }
  return copy.toScenario();
}

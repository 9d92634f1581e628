/** Reads a run's commands so far, each with the situation in which it happened. */
import { isIntervention, isRepair } from '../../engine/commands/commandTable';
import type { Command, NodeId, SentMessageRecord } from '../../engine/protocol';
import { withFixedKey } from '../../scenario/commandKey';
import { omitKeys } from '../../scenario/editing/scenarioKeys';
import { isStartCommand } from '../../scenario/exercise/exerciseScenario';
import { describeCommand } from '../commands/describeCommand';
import { isExercise } from '../exercises/exerciseTime';
import type { CommandRecord } from '../types';
import { findRole } from './carryNodes';
import type { Outlook } from './outlook';
import { createCopy, lookAhead, simulateCommands, simulateTo } from './outlook';
import type { OriginalRun } from './types';

/** The outlook's playhead is just before the command, which names its nodes by ID. */
export interface StoryCommand extends Outlook {
  readonly command: Command;
  /** A clause that names the nodes by role: "the leader crashes". */
  readonly text: string;
  readonly record: CommandRecord;
  readonly sent: SentMessageRecord | null;
  readonly isFault: boolean;
}

/** The scenario has no commands. */
export interface Story extends OriginalRun {
  /** In the order in which they happened. */
  readonly commands: readonly StoryCommand[];
  readonly faults: readonly StoryCommand[];
}

function resolveTargets({ command, outcome }: CommandRecord): Command {
  if (outcome?.effect !== 'done') return command;
  if ('node' in command) return { ...command, node: outcome.targets };
  if (command.do !== 'partition') return command;
  const targets = [...outcome.targets];
  const extra = targets.length - command.groups.flat().length;
  const take = (group: readonly string[]): NodeId[] =>
    targets.splice(0, group.length + (group.includes('rest') ? extra : 0));
  return { ...command, groups: command.groups.map(take).filter((group) => group.length > 0) };
}

function describeByRole(command: Command, outlook: Outlook, sent: StoryCommand['sent']): string {
  const { world, scenario, algorithm } = outlook.run;
  const formatNodes = (ids: readonly NodeId[]): string => {
    const roles = ids.map((id) => findRole(outlook, id, isRepair(command)));
    const special = roles.find((role) => role !== null);
    const [first = ''] = ids;
    if (ids.length === 1 && !special && world.candidates.includes(first)) {
      const { up, belief } = world.node(first);
      return up ? (belief.leader === null ? 'a node' : 'a follower') : 'a crashed node';
    }
    if (ids.length === 1) return special ? `the ${special}` : first;
    if (world.candidates.every((id) => ids.includes(id))) return 'all nodes';
    return `${ids.length} nodes${special ? ` (including the ${special})` : ''}`;
  };
  const type = sent && { message: `${sent.type} message` };
  if (command.do !== 'partition' || command.groups.length > 2)
    return describeCommand(command, { scenario, algorithm, formatNodes, ...type });
  const side = command.groups.reduce((a, b) => (b.length < a.length ? b : a));
  return `${formatNodes(side)} ${side.length === 1 ? 'is' : 'are'} cut off`;
}

export function* readStory(original: OriginalRun): Generator<void, Story> {
  const { algorithm, playhead } = original;
  const whole = createCopy(original);
  // An exercise's script and end are its question.
  const isQuestion = isExercise(original.scenario);
  const unused = isQuestion ? 'view' : 'untilMs';
  const scenario = omitKeys(original.scenario, 'story', 'commands', unused);
  yield* playhead && !isQuestion ? simulateTo(whole, playhead.us) : simulateCommands(whole);
  const records = whole.commands
    .filter(({ outcome }) => outcome !== null)
    .filter(
      ({ origin, us, outcome }) =>
        outcome!.event < (playhead?.event ?? Infinity) ||
        (origin === 'script' && (isQuestion || us === 0)),
    )
    .sort((a, b) => a.outcome!.event - b.outcome!.event);
  const commands: StoryCommand[] = [];
  for (const [at, record] of records.entries()) {
    const { event, us, message, effect } = record.outcome!;
    const earlier = records.slice(0, at).map((one) => withFixedKey(one.command, one.index));
    const outlook = yield* lookAhead(
      { algorithm, scenario: { ...scenario, commands: earlier } },
      record.command,
    );
    yield* simulateTo(outlook.run, us);
    outlook.run.seekEvent(event);
    const command = resolveTargets(record);
    const isFault = effect === 'done' && isIntervention(command) && !isStartCommand(command);
    const sent = message === undefined ? null : outlook.run.trace.sent(message);
    const text = describeByRole(command, outlook, sent);
    commands.push({ ...outlook, record, command, sent, text, isFault });
  }
  const faults = commands.filter(({ isFault }) => isFault);
  return { scenario, algorithm, commands, faults };
}

/** Repeats a story's commands in a changed cluster, each in the same phase. `docs/reference/what-if.md` has the rules. */
import type { Command, Micros, SentMessageRecord } from '../../engine/protocol';
import { listServers } from '../../measure/clusterStatus';
import { findMessageThatCausedEvent } from '../../measure/markElectionMessages';
import { getCommandId, withFixedKey } from '../../scenario/commandKey';
import { pickKeys } from '../../scenario/editing/scenarioKeys';
import { listByRank } from '../../scenario/exercise/resizeExercise';
import { createManualCommand, omitUnusedChoices } from '../commands/commandLog';
import { canApplyIntent } from '../commands/faultIntent';
import { createSession } from '../createSession';
import { getSettleUs } from '../settleTime';
import type { Playhead, Session } from '../types';
import type { Counterparts } from './carryNodes';
import { carryNodes, findRole } from './carryNodes';
import type { Outlook } from './outlook';
import { lookAhead, simulateTo } from './outlook';
import type { Story, StoryCommand } from './readStory';
import type { ChangedSetup, LeftOutFault, OriginalRun } from './types';

export interface CarriedRun extends ChangedSetup {
  readonly leftOut: readonly LeftOutFault[];
  /** Copies of both runs, each with its playhead after the last command or pause. */
  readonly before: Session;
  readonly after: Session;
}

type Reason = LeftOutFault['why'];

/** A phase begins with the event `from`, and ends before the event `to`. */
type Phase = readonly [from: Playhead, to?: Playhead | undefined];

/** Moves the playhead the same share into a phase, or the same time into one without an end. */
function* seekInPhase(
  step: StoryCommand,
  own: Phase,
  [from, to]: Phase,
  after: Outlook,
): Generator<void, Playhead> {
  const [{ run }, [start]] = [after, after.marks];
  const { event, us: ownUs } = step.record.outcome!;
  const stretch = to && own[1] ? (to.us - from.us) / Math.max(1, own[1].us - own[0].us) : 1;
  // Under textbook timing, everything happens in whole rounds.
  const unitUs = run.scenario.timing ? 1000 : 1;
  const offsetUs = unitUs * Math.round(((ownUs - own[0].us) * stretch) / unitUs);
  const us = Math.max(start.us, from.us + offsetUs);
  yield* simulateTo(run, us);
  const isFirst = event <= Math.max(step.run.trace.countAt(ownUs - 1), step.marks[0].event + 1);
  const wanted = Math.max(from.event + 1, run.trace.countAt(isFirst ? us - 1 : us));
  run.seekEvent(Math.max(start.event + 1, Math.min(wanted, to?.event ?? Infinity)));
  return { event: run.playhead.event, us };
}

function findPhases(step: StoryCommand, after: Outlook): readonly [Phase, Phase] {
  const { event, us } = step.record.outcome!;
  const hasWinner =
    'node' in step.command && [step.command.node].flat().includes(step.winner ?? '');
  const [own, other] = [step, after].map(({ marks }) =>
    hasWinner ? marks : marks.toSpliced(2, 2),
  );
  const at = own!.findLastIndex((mark) => mark.event < event);
  // Commands at one instant stay together, and without an election only the time between them counts.
  if (us === own![0]!.us || after.marks[0] === after.marks[4])
    return [[step.marks[0]], [after.marks[0]]];
  const getPhase = (marks: readonly Playhead[]): Phase => [marks[at]!, marks[at + 1]];
  return [getPhase(own!), getPhase(other!)];
}

const isAnnouncement = (
  { facts, trace }: Session,
  { index, to, endedBy }: SentMessageRecord,
): boolean =>
  facts.some(
    (one) =>
      one.fact === 'belief' &&
      one.event >= endedBy &&
      one.node === to &&
      (one.leader ?? to) !== to &&
      findMessageThatCausedEvent(trace, one.event) === index,
  );

const getFlight = ({ sentBy, sentUs, endedBy, endedUs }: SentMessageRecord): Phase => [
  { event: sentBy, us: sentUs },
  { event: endedBy, us: endedUs },
];

/** Of several equivalent messages, the one nearest to the time `us` wins. */
function findMessage(
  step: StoryCommand,
  after: Outlook,
  known: Counterparts,
  us: Micros,
): SentMessageRecord | undefined {
  const { trace, algorithm } = after.run;
  const own = step.sent!;
  // The ends of a message are not singled out for later faults.
  const [from, to] = [own.from, own.to].map((node) => {
    const carried = carryNodes({ atMs: 0, do: 'crash', node }, step, after, new Map(known));
    return carried?.do === 'crash' && carried.node;
  });
  const announces = isAnnouncement(step.run, own);
  const isSame = (one: SentMessageRecord): boolean =>
    algorithm.id === step.run.algorithm.id && one.from === from && one.type === own.type;
  const getDistance = (one: SentMessageRecord): number =>
    Math.max(one.sentUs - us, us - one.endedUs);
  return Array.from({ length: trace.sends }, (_, at) => trace.sent(at))
    .filter((one) => one.to === to && one.endedBy > after.marks[0].event)
    .filter((one) => (announces ? isAnnouncement(after.run, one) : isSame(one)))
    .sort((a, b) => getDistance(a) - getDistance(b))[0];
}

/** `setup` has the commands that were carried so far. */
function* carryCommand(
  step: StoryCommand,
  setup: OriginalRun,
  known: Counterparts,
): Generator<void, Command | Reason> {
  const after = yield* lookAhead(setup, step.command);
  let position = yield* seekInPhase(step, ...findPhases(step, after), after);
  let command: Command | null = step.command;
  if ('message' in command) {
    const sent = findMessage(step, after, known, position.us);
    if (sent === undefined) return 'noMessage';
    position = yield* seekInPhase(step, getFlight(step.sent!), getFlight(sent), after);
    command = { ...command, message: sent.name, type: sent.type };
  } else {
    command = carryNodes(command, step, after, known);
    if (command === null) return step.winner && !after.winner ? 'noPhase' : 'noNode';
    if (!canApplyIntent(command, setup.scenario, setup.algorithm)) return 'unsupported';
  }
  const { after: _, ...action } = command;
  const place = position.event - after.run.trace.countAt(position.us - 1);
  return { ...action, atMs: position.us / 1000, ...(place > 0 && { after: place }) };
}

const sortByIndex = (carried: ReadonlyMap<StoryCommand, Command>): [StoryCommand, Command][] =>
  [...carried].sort(([a], [b]) => a.record.index - b.record.index);

/** The commands keep their order in the list and their keys, so that their comments find them. */
function addCommands(
  story: Story,
  { scenario, algorithm }: OriginalRun,
  carried: ReadonlyMap<StoryCommand, Command>,
): OriginalRun {
  const commands = [...(scenario.commands ?? [])];
  for (const [{ record }, one] of sortByIndex(carried))
    commands.push(commands.length === record.index ? one : withFixedKey(one, record.index));
  const isKept = (id?: string): boolean =>
    id === undefined || commands.map(getCommandId).includes(id);
  // The time at which a comment was attached means nothing in another run.
  const comments = story.scenario.comments
    ?.filter(({ after }) => isKept(after))
    .map(({ atMs: _, ...comment }) => comment);
  const annotated = {
    ...scenario,
    ...pickKeys(story.scenario, 'resultOnly'),
    ...(comments?.length && { comments }),
  };
  return { algorithm, scenario: omitUnusedChoices({ ...annotated, commands }, commands) };
}

/** Right after the last fault, or else after the first election, the leader and the highest IDs crash. */
function* crashMajority(story: Story, changed: OriginalRun): Generator<void, OriginalRun> {
  const outlook = yield* lookAhead(changed);
  const { run, marks } = outlook;
  const restUs = marks[4].us + getSettleUs(run);
  run.seekUs(story.faults.length > 0 ? marks[0].us : restUs);
  const servers = listServers(run);
  const all = servers.length > 0 ? servers : listByRank(changed.scenario.nodes);
  const leads = (id: string): number => Number(findRole(outlook, id, false) === 'leader');
  const up = all.filter((id) => run.world.node(id).up).sort((a, b) => leads(a) - leads(b));
  const node = up.slice((all.length - 1) >> 1);
  const { event, us } = run.playhead;
  const crash = createManualCommand({ do: 'crash', node }, us, event - run.trace.countAt(us - 1));
  const commands = [...changed.scenario.commands!, crash];
  return node.length > 0 ? { ...changed, scenario: { ...changed.scenario, commands } } : changed;
}

function* openAfterCommands({ scenario, algorithm }: OriginalRun): Generator<void, Session> {
  const run = createSession(scenario, algorithm);
  const ends = run.commands.map(
    ({ us, command }) => us + 1000 * (('forMs' in command && command.forMs) || 0),
  );
  yield* simulateTo(run, Math.max(0, ...ends));
  run.seekUs(Math.max(0, ...ends));
  return run;
}

export function* carryFaults(story: Story, setup: ChangedSetup): Generator<void, CarriedRun> {
  const kept = new Map(story.commands.map((step) => [step, step.record.command]));
  const carried = new Map(setup.keepsCommands ? kept : []);
  const down = setup.scenario.initial?.down ?? [];
  const known: Counterparts = new Map(
    story.scenario.initial?.down?.map((id, at) => [id, down.slice(at, at + 1)]),
  );
  const reasons = new Map<StoryCommand, Reason>();
  for (const step of story.commands) {
    if (setup.keepsCommands || step.record.outcome!.effect !== 'done') continue;
    const command = yield* carryCommand(step, addCommands(story, setup, carried), known);
    if (typeof command === 'string') reasons.set(step, command);
    else carried.set(step, command);
  }
  let changed = addCommands(story, setup, carried);
  if (setup.crashesMajority) changed = yield* crashMajority(story, changed);
  const before = yield* openAfterCommands(addCommands(story, story, kept));
  const after = yield* openAfterCommands(changed);
  const records = after.commands.slice(setup.scenario.commands?.length);
  for (const [at, [step]] of sortByIndex(carried).entries())
    if (records[at]!.outcome?.effect !== 'done') reasons.set(step, 'noEffect');
  const leftOut = story.faults.flatMap((step) =>
    reasons.has(step) ? { text: step.text, why: reasons.get(step)! } : [],
  );
  return { ...setup, ...changed, leftOut, before, after };
}

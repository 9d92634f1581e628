/**
 * Describes the effect of a command in one sentence: which nodes crashed, how the network was
 * partitioned, or why nothing happened. Immediate consequences are mentioned only if they change
 * the leader.
 */
import { COMMAND_SKIP_REASONS } from '../engine/skipReasons';
import type { CommandAction, NodeId, TranslatablePhrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { createPhraseWithTerm } from './electionRoundLabels';
import { KEY_EVENT_KINDS, createKeyEventDescription } from './keyEvent';
import type { KeyEventDescription } from './keyEvent';
import { getRunHistory } from './runHistoryIndex';
import {
  describeReleaseHeldEventCommand,
  describeClockCommand,
  describeHoldEventsCommand,
  describeMessageFaultCommand,
  describeSettingsChangeCommand,
  createPhraseForNodes,
  getSingleNamedNode,
} from './advancedCommandCaptions';
import { getPartitionSides } from '../lib/partitionSides';
import { findNewLeaderClaims } from './summarizeLeadershipChanges';
import type { CommandFact, SimultaneousFactsSummary } from './summarizeLeadershipChanges';
import { describeLeaderConflict } from './leaderConflictCaptions';
import {
  formatNameList,
  formatTruncatedCommaList,
  createNarrationPhrase,
  markAsTranslationKey,
} from './phraseFormat';

/** Describes a command that has fired, including one that had no effect. */
export function describeCommand(
  run: RunView,
  command: CommandFact,
  summary: SimultaneousFactsSummary,
): KeyEventDescription {
  const { action, targets } = command;
  if (command.effect === 'missed')
    return createKeyEventDescription('missed', [], describeSkippedCommand(run, command));
  const refusals = summary.refusals.filter(({ index }) => index === command.index);
  const [refusal] = refusals;
  if (refusal !== undefined && refusals.length === targets.length) {
    const why = COMMAND_SKIP_REASONS[refusal.why].brief;
    return createKeyEventDescription(
      'missed',
      targets,
      createNarrationPhrase('refused', { node: formatNameList(targets), why }),
    );
  }
  switch (action.do) {
    case 'crash':
    case 'wipe':
      if (action.do === 'wipe' && action.keep !== undefined) {
        const kind = summary.crashed.length > 0 ? 'crash' : 'wipe';
        return createKeyEventDescription(
          kind,
          targets,
          createPhraseForNodes('wipeKeep', targets, {
            kept: formatTruncatedCommaList(action.keep),
          }),
        );
      }
      return describeCrash(run, 'how' in action ? action.how : action.do, targets, summary);
    case 'restart':
      return describeRestart(run, targets, summary);
    case 'pause':
      return createKeyEventDescription('pause', targets, describePause(targets, action));
    case 'resume':
      return createKeyEventDescription('resume', targets, createPhraseForNodes('resume', targets));
    case 'clock':
      return createKeyEventDescription('clock', targets, describeClockCommand(action, targets));
    case 'partition':
      return createKeyEventDescription('partition', targets, describePartition(targets, summary));
    case 'heal':
      return createKeyEventDescription('heal', [], createNarrationPhrase('heal'));
    case 'cut':
    case 'join':
      return createKeyEventDescription(
        action.do,
        targets,
        describeLinkChange(action, targets, summary, !run.world.topology),
      );
    case 'block':
    case 'unblock':
      return createKeyEventDescription(
        action.do,
        targets,
        createNarrationPhrase(action.do, {
          types: formatNameList(action.types),
          where: (action.from ?? action.to) ? ' on some links' : '',
        }),
      );
    case 'timeout':
      return createKeyEventDescription(
        'timeout',
        targets,
        describeTimeout(run, action, targets, summary),
      );
    case 'request':
      return createKeyEventDescription('request', targets, describeRequest(action, targets));
    case 'act':
      return createKeyEventDescription('act', targets, describeAction(run, action, targets));
    default:
      return describeManualCommand(run, action, command);
  }
}

/** Only a command that the user gave is called an action. */
function describeSkippedCommand(
  run: RunView,
  { index, action, why }: CommandFact,
): TranslatablePhrase {
  if (why === '' || run.commands[index]?.origin !== 'script')
    return createNarrationPhrase(`missed.${why}`);
  return createNarrationPhrase('missedScripted', {
    command: action.do,
    why: COMMAND_SKIP_REASONS[why].brief,
  });
}

/**
 * Describes commands that target a single message, change settings, or control the order of events.
 */
function describeManualCommand(
  run: RunView,
  action: CommandAction & {
    do: 'drop' | 'duplicate' | 'delay' | 'deliver' | 'set' | HoldCommandName;
  },
  command: CommandFact,
): KeyEventDescription {
  const { targets } = command;
  switch (action.do) {
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'deliver':
      return createKeyEventDescription(
        action.do,
        targets,
        describeMessageFaultCommand(run, action, command),
      );
    case 'set':
      return createKeyEventDescription(
        'set',
        'link' in action || 'disk' in action ? targets : [],
        describeSettingsChangeCommand(action, targets),
      );
    case 'hold':
      return createKeyEventDescription(
        'hold',
        action.nodes === undefined ? [] : targets,
        describeHoldEventsCommand(action, targets),
      );
    case 'choose':
      return createKeyEventDescription(
        'choose',
        targets,
        describeReleaseHeldEventCommand(run, action, command),
      );
    case 'unhold':
      return createKeyEventDescription('unhold', [], createNarrationPhrase('unhold'));
  }
}

type HoldCommandName = 'hold' | 'choose' | 'unhold';

/**
 * Extends the phrase to name the leader that lost its majority through the fault, if there is one.
 */
function withLostMajority(
  sentence: TranslatablePhrase,
  summary: SimultaneousFactsSummary,
): TranslatablePhrase {
  const leader = summary.unseated.find(({ why }) => why === 'linksLost')?.node;
  if (leader === undefined) return sentence;
  return { key: `${sentence.key}Robs`, values: { ...sentence.values, leader } };
}

/**
 * Describes a crash, power loss or disk wipe. A disk can also be wiped while its node is already
 * down.
 */
function describeCrash(
  run: RunView,
  what: 'crash' | 'power' | 'wipe',
  targets: readonly NodeId[],
  summary: SimultaneousFactsSummary,
): KeyEventDescription {
  const [node] = targets;
  if (node === undefined || targets.length > 1) {
    const kind = summary.crashed.length > 0 ? 'crash' : 'wipe';
    return createKeyEventDescription(
      kind,
      targets,
      withLostMajority(createPhraseForNodes(what, targets), summary),
    );
  }
  if (!summary.crashed.includes(node))
    return createKeyEventDescription('wipe', targets, createNarrationPhrase('wipeDown', { node }));
  const lost = summary.unseated.find((leadership) => leadership.node === node);
  if (lost !== undefined) {
    return createKeyEventDescription(
      'crash',
      targets,
      createPhraseWithTerm(run, `${what}Leader`, lost.attempt, { node }),
    );
  }
  const wasClaimingLeadership = summary.before.some((claim) => claim.node === node);
  if (wasClaimingLeadership)
    return createKeyEventDescription(
      'crash',
      targets,
      createNarrationPhrase(`${what}Believer`, { node }),
    );
  return createKeyEventDescription(
    'crash',
    targets,
    withLostMajority(createNarrationPhrase(what, { node }), summary),
  );
}

/**
 * A restarted node can become the leader immediately if the algorithm lets the highest-ranked node
 * declare itself leader.
 */
function describeRestart(
  run: RunView,
  targets: readonly NodeId[],
  summary: SimultaneousFactsSummary,
): KeyEventDescription {
  const claimant = findNewLeaderClaims(summary).find(({ node }) => targets.includes(node));
  const history = getRunHistory(run);
  const wiped = targets.some((id) => history.node(id).wiped.after(summary.event));
  const [node] = targets;
  if (claimant === undefined || node === undefined || targets.length > 1) {
    const sentence = createPhraseForNodes(wiped ? 'restartWiped' : 'restart', targets);
    return createKeyEventDescription('restart', targets, sentence);
  }
  const other = summary.after.find((claim) => claim.node !== node);
  if (other === undefined) {
    const key = wiped ? 'restartWipedLeads' : 'restartLeads';
    const sentence = createPhraseWithTerm(run, key, claimant.attempt, { node });
    return createKeyEventDescription(
      'restart',
      targets,
      sentence,
      KEY_EVENT_KINDS.accepted.priority,
    );
  }
  const sentence = describeLeaderConflict(run, summary.until, 'restarts');
  return createKeyEventDescription(
    'restart',
    [node, other.node],
    sentence ?? createNarrationPhrase('restart', { node }),
    KEY_EVENT_KINDS.twoLeaders.priority,
  );
}

function describePause(
  targets: readonly NodeId[],
  action: CommandAction & { do: 'pause' },
): TranslatablePhrase {
  if (action.forMs === undefined) return createPhraseForNodes('pause', targets);
  return createPhraseForNodes('pauseFor', targets, { span: action.forMs });
}

function describePartition(
  targets: readonly NodeId[],
  summary: SimultaneousFactsSummary,
): TranslatablePhrase {
  const { sides, between } = getPartitionSides(summary.groups ?? [targets]);
  const groups = formatNameList(sides.map((side) => `[${formatTruncatedCommaList(side)}]`));
  const sentence =
    between.length === 0
      ? createNarrationPhrase('partition', { groups })
      : createNarrationPhrase('partitionAround', { groups, between: formatNameList(between) });
  return withLostMajority(sentence, summary);
}

function describeLinkChange(
  action: CommandAction & { do: 'cut' | 'join' },
  targets: readonly NodeId[],
  summary: SimultaneousFactsSummary,
  isMesh: boolean,
): TranslatablePhrase {
  const a = getSingleNamedNode(action.from, targets);
  const b = targets.find((id) => id !== a) ?? null;
  const named = targets.length === 2 && a !== null && b !== null;
  const base = action.oneWay === true ? `${action.do}OneWay` : action.do;
  const [from, to] = [action.from, action.to].map((side) =>
    targets.filter((id) => [side].flat().includes(id)),
  ) as [NodeId[], NodeId[]];
  // In a topology, the two sides may still communicate through other nodes.
  const areSides =
    isMesh &&
    base === 'cut' &&
    from.length * to.length > 0 &&
    targets.every((id) => from.includes(id) !== to.includes(id));
  const many = areSides
    ? createNarrationPhrase('cutSides', { from: formatNameList(from), to: formatNameList(to) })
    : createNarrationPhrase(`${action.do}Some`, { nodes: formatNameList(targets) });
  const sentence = named ? createNarrationPhrase(base, { from: a, to: b }) : many;
  return action.do === 'cut' ? withLostMajority(sentence, summary) : sentence;
}

function describeTimeout(
  run: RunView,
  action: CommandAction & { do: 'timeout' },
  targets: readonly NodeId[],
  summary: SimultaneousFactsSummary,
): TranslatablePhrase {
  const [node] = targets;
  if (node === undefined || targets.length > 1) return createPhraseForNodes('timeout', targets);
  const opened = summary.attempts.find((attempt) => attempt.node === node);
  if (opened !== undefined)
    return createPhraseWithTerm(run, 'timeoutAttempt', opened.key, { node });
  if (action.timer === undefined) return createNarrationPhrase('timeout', { node });
  const wait = run.algorithm.presentation.waits[action.timer];
  const timer = wait === undefined ? action.timer : markAsTranslationKey(wait.word);
  return createNarrationPhrase('timeoutNamed', { node, timer });
}

/**
 * Collects the node IDs in an action's arguments. The arguments may be one ID, a list of IDs or an
 * object of such lists.
 */
function findNodeIds(args: unknown): string[] {
  if (typeof args === 'string' || typeof args === 'number') return [String(args)];
  return typeof args === 'object' && args !== null ? Object.values(args).flatMap(findNodeIds) : [];
}

/** Describes an action sent to a node, naming any other nodes that the action concerns. */
function describeAction(
  run: RunView,
  action: CommandAction & { do: 'act' },
  targets: readonly NodeId[],
): TranslatablePhrase {
  const { action: name, args = null } = action;
  const isAbout = run.algorithm.presentation.aboutNodes?.[name] !== undefined;
  const subjects = isAbout ? findNodeIds(args) : [];
  const values = { action: getActionLabel(run, name) };
  if (subjects.length === 0) return createPhraseForNodes('act', targets, values);
  return createNarrationPhrase('actAbout', {
    node: formatNameList(targets),
    whom: formatNameList(subjects),
    ...values,
  });
}

/** Returns the presentation's label for an action, or the raw action name if it has none. */
function getActionLabel(run: RunView, action: string): string {
  const key = `action.${action}`;
  return run.algorithm.presentation.texts.en[key] === undefined
    ? action
    : markAsTranslationKey(key);
}

function describeRequest(
  action: CommandAction & { do: 'request' },
  targets: readonly NodeId[],
): TranslatablePhrase {
  const node = formatNameList(targets);
  if ('put' in action.op) {
    return createNarrationPhrase('requestPut', {
      node,
      item: action.op.put[0],
      value: action.op.put[1],
    });
  }
  return createNarrationPhrase('requestGet', { node, item: action.op.get });
}

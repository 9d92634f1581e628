/**
 * Describes the effect of a command in one sentence: which nodes crashed, how the network was
 * partitioned, or why nothing happened. Immediate consequences are mentioned only if they change
 * the leader.
 */
import { COMMAND_SKIP_REASONS } from '../../engine/commands/skipReasons';
import type {
  CommandAction,
  CommandTargets,
  NodeId,
  TranslatablePhrase,
} from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import { getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import { createPhraseWithTerm } from '../rounds/electionRoundLabels';
import { KEY_EVENT_KINDS, createKeyEventDescription } from '../key-events/keyEvent';
import { findWorkingLeader } from '../cluster-status/workingLeader';
import type { KeyEventDescription } from '../key-events/keyEvent';
import { getRunHistory } from '../runHistoryIndex';
import { capitalizeCommand, describeCommandOutcome } from '../../session/commands/describeCommand';
import { formatCaptionMessageName } from './captionMessageName';
import { formatNode } from '../../lib/nodeNames';
import { getPartitionSides } from '../../lib/graphs/partitionSides';
import { findNewLeaderClaims } from '../key-events/summarizeLeadershipChanges';
import type {
  CommandFact,
  SimultaneousFactsSummary,
} from '../key-events/summarizeLeadershipChanges';
import { describeLeaderConflict } from '../cluster-status/leaderConflictCaptions';
import { formatNameList, formatTruncatedCommaList, createNarrationPhrase } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';

/**
 * Creates a caption from the template `key` if there is one target node, or from its `Many` variant
 * if there are several.
 */
export function createPhraseForNodes(
  key: string,
  targets: readonly NodeId[],
  values: PhrasePlaceholderValues = {},
): TranslatablePhrase {
  if (targets.length === 1)
    return createNarrationPhrase(key, { node: targets[0] ?? '', ...values });
  return createNarrationPhrase(`${key}Many`, { nodes: formatNameList(targets), ...values });
}

/** Describes a command that has fired, including one that had no effect. */
export function createCommandCaption(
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
    case 'partition':
      return describeFault('partition', targets, describePartition(targets, summary), summary);
    case 'heal':
      return createKeyEventDescription('heal', [], createNarrationPhrase('heal'));
    case 'cut':
    case 'join': {
      const phrase = describeLinkChange(action, targets, !run.world.topology);
      return action.do === 'cut'
        ? describeFault('cut', targets, phrase, summary)
        : createKeyEventDescription('join', targets, phrase);
    }
    case 'timeout':
      return createKeyEventDescription('timeout', targets, describeTimeout(run, command, summary));
    case 'set':
      return createKeyEventDescription(
        'set',
        'link' in action || 'disk' in action ? targets : [],
        describeSettingsChange(run, command),
      );
    case 'hold':
      return createKeyEventDescription(
        'hold',
        action.nodes === undefined ? [] : targets,
        quoteClause('hold', run, command),
      );
    case 'block':
      return createKeyEventDescription('block', targets, quoteClause('block', run, command));
    default:
      return createKeyEventDescription(
        action.do,
        action.do === 'unhold' || action.do === 'detect' ? [] : targets,
        quoteSentence(run, command),
      );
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

function formatClauseOf(run: RunView, fact: CommandFact): string {
  const sent = fact.message === undefined ? null : run.message(fact.message);
  return describeCommandOutcome(
    run,
    { command: fact.action, outcome: fact },
    {
      formatNodes: (ids) => formatNode(formatNameList(ids), run.nodeWord),
      ...(sent && { message: `${formatCaptionMessageName(run, sent)} message` }),
    },
  );
}

/** Puts the command's description into the middle of a template. */
const quoteClause = (key: string, run: RunView, fact: CommandFact): TranslatablePhrase =>
  createNarrationPhrase(key, { detail: formatClauseOf(run, fact) });

/** Starts a template with the command's description. */
const quoteSentence = (
  run: RunView,
  fact: CommandFact,
  key = `command_${fact.action.do}`,
): TranslatablePhrase =>
  createNarrationPhrase(key, { detail: capitalizeCommand(formatClauseOf(run, fact)) });

function describeSettingsChange(run: RunView, fact: CommandFact): TranslatablePhrase {
  const { action, targets } = fact;
  if ('network' in action || 'link' in action) return quoteClause('setLinks', run, fact);
  if ('disk' in action && action.disk.stuck === true)
    return quoteSentence(run, fact, targets.length === 1 ? 'diskStuck' : 'diskStuckMany');
  return quoteSentence(run, fact);
}

/**
 * Extends the phrase to name the leader that lost its majority through the fault, if there is one.
 */
function describeFault(
  kind: KeyEventDescription['kind'],
  targets: readonly NodeId[],
  faultPhrase: TranslatablePhrase,
  summary: SimultaneousFactsSummary,
): KeyEventDescription {
  const description = createKeyEventDescription(kind, targets, faultPhrase);
  const leader = summary.unseated.find(({ why }) => why === 'linksLost')?.node;
  if (leader === undefined) return description;
  const phrase = { key: `${faultPhrase.key}Robs`, values: { ...faultPhrase.values, leader } };
  return { ...description, phrase, faultPhrase };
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
    return describeFault(kind, targets, createPhraseForNodes(what, targets), summary);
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
  const { working } = getStatusAfter(run.statusChanges, summary.event);
  if (what !== 'wipe' && working === node && hasPrimary(run))
    return createKeyEventDescription(
      'crash',
      targets,
      createNarrationPhrase(`${what}Primary`, { node }),
    );
  const wasClaimingLeadership = summary.before.some((claim) => claim.node === node);
  if (wasClaimingLeadership) {
    // A working leader has the crown, even if it is not established yet.
    const isWorking = what === 'crash' && findWorkingLeader(run, summary.event) === node;
    const key = isWorking ? 'crashWorking' : `${what}Believer`;
    return createKeyEventDescription('crash', targets, createNarrationPhrase(key, { node }));
  }
  return describeFault('crash', targets, createNarrationPhrase(what, { node }), summary);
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
  const faultPhrase = createPhraseForNodes(wiped ? 'restartWiped' : 'restart', targets);
  if (claimant === undefined || node === undefined || targets.length > 1)
    return createKeyEventDescription('restart', targets, faultPhrase);
  const other = summary.after.find((claim) => claim.node !== node);
  if (other === undefined) {
    const key = wiped ? 'restartWipedLeads' : 'restartLeads';
    const sentence = createPhraseWithTerm(run, key, claimant.attempt, { node });
    const { priority } = KEY_EVENT_KINDS.accepted;
    return { ...createKeyEventDescription('restart', targets, sentence, priority), faultPhrase };
  }
  const sentence = describeLeaderConflict(run, summary.until, 'restarts') ?? faultPhrase;
  const { priority } = KEY_EVENT_KINDS.twoLeaders;
  const nodes = [node, other.node];
  return { ...createKeyEventDescription('restart', nodes, sentence, priority), faultPhrase };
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
  return between.length === 0
    ? createNarrationPhrase('partition', { groups })
    : createNarrationPhrase('partitionAround', { groups, between: formatNameList(between) });
}

/** Returns the single node that `targets` names, or null if it names several nodes or a role. */
function getSingleNamedNode(targets: CommandTargets, done: readonly NodeId[]): NodeId | null {
  const one = typeof targets === 'string' ? targets : targets.length === 1 ? targets[0] : undefined;
  return one !== undefined && done.includes(one) ? one : null;
}

function describeLinkChange(
  action: CommandAction & { do: 'cut' | 'join' },
  targets: readonly NodeId[],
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
  return named ? createNarrationPhrase(base, { from: a, to: b }) : many;
}

function describeTimeout(
  run: RunView,
  command: CommandFact,
  summary: SimultaneousFactsSummary,
): TranslatablePhrase {
  const { action, targets } = command;
  const [node] = targets;
  if (node === undefined || targets.length > 1) return createPhraseForNodes('timeout', targets);
  const opened = summary.attempts.find((attempt) => attempt.node === node);
  if (opened !== undefined)
    return createPhraseWithTerm(run, 'timeoutAttempt', opened.key, { node });
  return 'timer' in action
    ? quoteSentence(run, command)
    : createNarrationPhrase('timeout', { node });
}

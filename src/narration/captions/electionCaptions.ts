/**
 * Builds one-sentence captions for election events: an election started, or a leader was elected,
 * established or lost. What a node believes is read from the run's records and never guessed.
 */
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { describeClusterStateAfter } from '../cluster-status/clusterStateCaptions';
import { countAgreement } from '../cluster-status/countAgreement';
import { createPhraseWithTerm } from '../rounds/electionRoundLabels';
import { KEY_EVENT_KINDS, createKeyEventDescription } from '../key-events/keyEvent';
import type { KeyEventDescription } from '../key-events/keyEvent';
import { getRunHistory } from '../runHistoryIndex';
import { findNewLeaderClaims } from '../key-events/summarizeLeadershipChanges';
import type {
  SimultaneousFactsSummary,
  LeadershipChange,
} from '../key-events/summarizeLeadershipChanges';
import { areAllNodesVoters } from '../clusterMembershipQueries';
import { describeLeaderConflict } from '../cluster-status/leaderConflictCaptions';
import { formatNameList, createNarrationPhrase, markAsTranslationKey } from '../phraseFormat';
import { describeInitiallyDown } from './initiallyDownCaption';
import { describeEvent } from './stepCaptions';
import { findWorkingLeader } from '../cluster-status/workingLeader';

/** English caption templates for election events. */
export const electionCaptionTexts = {
  openedAtStart: 'The run begins with no {{leaderWord}}.',
  opened: 'An election begins.',
  openedBy: '{{node, Node}} has lost its {{leaderWord}}, so an election begins.',
  attempt: '{{node, Node}} starts an election{for}.',
  asks: '{{node, Node}} tries to become the {{leaderWord}}.',
  attemptMany: '{{nodes, Node}} start elections at the same time.',
  joinsMany: '{{nodes, Node}} join the election in progress.',
  takesLead: '{{node, Node}} becomes the {{leaderWord}}{for}.',
  takesLeadUnheard:
    '{{node, Node}} becomes the {{leaderWord}}{for}, but the other nodes do not know yet.',
  acceptedByMajority:
    '{{node, Node}} is the {{leaderWord}}{for} now that a majority has accepted it.',
  acceptedByVoters:
    '{{node, Node}} is the {{leaderWord}}{for} now that a majority of the voters has accepted it.',
  accepted_one:
    '{{node, Node}} is the {{leaderWord}}{for}, and {{count}} of {{total}} {{among}} agrees.',
  accepted_other:
    '{{node, Node}} is the {{leaderWord}}{for}, and {{count}} of {{total}} {{among}} agree.',
  granted: '{{node, Node}} is the {{leaderWord}} because {{why}}.',
  grantedUnheard: '{{node, Node}} has been elected because {{why}}.',
  alone: '{{node, Node}} is the {{leaderWord}}{for} because it is the only node.',
  stepsDown: '{{node, Node}} steps down as the {{leaderWord}}{for}.',
  stepsDownWhy: '{{node, Node}} steps down as the {{leaderWord}}{for} because {{why}}.',
  givesWay: '{{node, Node}} no longer believes it is the {{leaderWord}}.',
  lostLease: '{{node, Node}} is no longer the {{leaderWord}}{for}, but it does not know that yet.',
  lostByCrash: '{{node, Node}} is no longer the {{leaderWord}}{for} because it is down.',
};

const LEADERSHIP_LOSS_KEYS = {
  crashed: 'lostByCrash',
  steppedDown: 'stepsDown',
  leaseLost: 'lostLease',
};

/**
 * Describes simultaneous events that no command caused. Returns null if they do not need a caption.
 */
export function describeElectionEvent(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const description = describeGenerically(run, summary);
  if (description === null || run.algorithm.presentation.explainsLeaderChanges !== true)
    return description;
  const { kind, nodes } = description;
  if (kind === 'accepted' || nodes.length > 2) return description;
  const change = getRunHistory(run)
    .factsIn(summary.event, summary.until)
    .findLast((fact) => fact.fact === 'belief' && fact.node === nodes[0]);
  return change ? { ...description, phrase: describeEvent(run, change.event) } : description;
}

function describeGenerically(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  return (
    describeSecondLeader(run, summary) ??
    describeEstablishedLeader(run, summary) ??
    describeLeadershipLoss(run, summary) ??
    describeStaleLeaderStepDown(summary) ??
    describeNewClaim(run, summary) ??
    describeResume(run, summary) ??
    describeAttempts(run, summary) ??
    describeJoins(run, summary) ??
    opened(run, summary)
  );
}

/** Describes a node that starts to believe it is the leader while another node still does. */
function describeSecondLeader(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const { before, after, until } = summary;
  const newClaims = findNewLeaderClaims(summary).filter(
    ({ node }) => !before.some((old) => old.node === node),
  );
  const [first] = newClaims;
  const sentence = describeLeaderConflict(run, until, 'takes');
  if (first === undefined || sentence === null) return null;
  const nodes = after.map((claim) => claim.node);
  if (newClaims.length > 1 || after.length > 2)
    return createKeyEventDescription('twoLeaders', nodes, sentence);
  const other = nodes.find((node) => node !== first.node) ?? '';
  return createKeyEventDescription('twoLeaders', [first.node, other], sentence);
}

function describeEstablishedLeader(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  // A node can become the leader and step down again within one instant.
  const leadership = summary.seated.findLast((one) =>
    summary.after.some((claim) => claim.node === one.node),
  );
  if (leadership === undefined) return null;
  const { node } = leadership;
  const other = summary.after.find((claim) => claim.node !== node)?.node;
  const conflict = describeLeaderConflict(run, summary.until);
  if (other === undefined || conflict === null)
    return createKeyEventDescription(
      'accepted',
      [node],
      describeWin(run, leadership, summary.until),
    );
  const { priority } = KEY_EVENT_KINDS.twoLeaders;
  return createKeyEventDescription('accepted', [node, other], conflict, priority);
}

function describeWin(
  run: RunView,
  { node, attempt }: Pick<LeadershipChange, 'node' | 'attempt'>,
  events: number,
): TranslatablePhrase {
  const { leadsBy } = run.algorithm.presentation;
  const isWorking = findWorkingLeader(run, events) === node;
  if (leadsBy !== undefined) {
    const why = markAsTranslationKey(leadsBy);
    return createNarrationPhrase(isWorking ? 'granted' : 'grantedUnheard', { node, why });
  }
  if (!isWorking) return describeClusterStateAfter(run, events);
  if (run.world.candidates.length === 1)
    return createPhraseWithTerm(run, 'alone', attempt, { node });
  if (run.algorithm.leadershipRule !== 'majority')
    return createPhraseWithTerm(run, 'accepted', attempt, countAgreement(run, node, events));
  if (node === run.scenario.initial?.leader && run.trace.timeUs(events - 1) === 0)
    return createNarrationPhrase('startsLed', { node });
  // This caption gives no follower count, because more nodes accept the leader while it is shown.
  const key = areAllNodesVoters(run) ? 'acceptedByMajority' : 'acceptedByVoters';
  return createPhraseWithTerm(run, key, attempt, { node });
}

/** Counts the live candidates that believe in this leader, including the leader itself. */
export function countFollowersIncludingLeader(
  run: RunView,
  leader: NodeId,
  events: number,
): number {
  const history = getRunHistory(run);
  return run.world.candidates.filter(
    (id) => history.node(id).belief.after(events).leader === leader,
  ).length;
}

function describeLeadershipLoss(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const leadership = summary.unseated.at(-1);
  if (leadership === undefined) return null;
  const { node, attempt } = leadership;
  // A lease may expire at the same time as its holder gives it up.
  const knows = summary.after.every((one) => one.node !== node);
  const why = leadership.why === 'leaseLost' && knows ? 'steppedDown' : leadership.why;
  const kind = why === 'leaseLost' ? 'leaseLost' : 'unseated';
  const describe = (key: string, values = {}): KeyEventDescription =>
    createKeyEventDescription(
      kind,
      [node],
      createPhraseWithTerm(run, key, attempt, { node, ...values }),
    );
  // A leader that loses its majority is unaware of it, so there is no step to report.
  if (why === 'linksLost')
    return createKeyEventDescription(kind, [node], describeClusterStateAfter(run, summary.until));
  const reason = why === 'steppedDown' ? findStepDownReason(run, summary, node) : null;
  return reason === null
    ? describe(LEADERSHIP_LOSS_KEYS[why])
    : describe('stepsDownWhy', { why: reason });
}

/** Describes a node that stops believing it is the leader after it has already lost leadership. */
function describeStaleLeaderStepDown({
  before,
  after,
  crashed,
}: SimultaneousFactsSummary): KeyEventDescription | null {
  const gone = before.find(
    ({ node }) => !crashed.includes(node) && after.every((one) => one.node !== node),
  );
  if (gone === undefined) return null;
  return createKeyEventDescription(
    'unseated',
    [gone.node],
    createNarrationPhrase('givesWay', { node: gone.node }),
  );
}

/** Returns the algorithm's text explaining why the node stepped down, or null if it has none. */
function findStepDownReason(
  run: RunView,
  { roles }: SimultaneousFactsSummary,
  node: NodeId,
): string | null {
  const change = roles.findLast((role) => role.node === node);
  const key = `why.${change?.why ?? ''}`;
  return run.algorithm.presentation.texts.en[key] === undefined ? null : markAsTranslationKey(key);
}

function describeNewClaim(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const winner = findNewLeaderClaims(summary).at(-1);
  if (winner === undefined) return null;
  const { node, attempt } = winner;
  const alone = countFollowersIncludingLeader(run, node, summary.until) === 1;
  const key = alone ? 'takesLeadUnheard' : 'takesLead';
  return createKeyEventDescription(
    'ballotDecided',
    [node],
    createPhraseWithTerm(run, key, attempt, { node }),
  );
}

function describeAttempts(
  run: RunView,
  summary: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const { attempts } = summary;
  const last = attempts.at(-1);
  if (last === undefined) return null;
  const nodes = [...new Set(attempts.map(({ node }) => node))];
  const priority = isFirstAttempt(run, summary) ? FIRST_ATTEMPT_PRIORITY : 0;
  if (nodes.length > 1) {
    return createKeyEventDescription(
      'attempt',
      nodes,
      createNarrationPhrase('attemptMany', { nodes: formatNameList(nodes) }),
      priority,
    );
  }
  const { node } = last;
  const isAsking = run.algorithm.presentation.leadsBy !== undefined;
  const sentence = isAsking
    ? createNarrationPhrase('asks', { node })
    : createPhraseWithTerm(run, 'attempt', last.key, { node });
  return createKeyEventDescription('attempt', nodes, sentence, priority);
}

/** A single node's step has the most specific caption, such as "24 replaces ID 17 with its own". */
function describeJoins(
  run: RunView,
  { joins }: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const [first, second] = joins;
  if (first === undefined) return null;
  const nodes = joins.map(({ node }) => node);
  const phrase =
    second === undefined
      ? describeEvent(run, first.event)
      : createNarrationPhrase('joinsMany', { nodes: formatNameList(nodes) });
  return createKeyEventDescription('joined', nodes, phrase);
}

/**
 * The caption priority of an election's first attempt. It is higher than for later attempts,
 * because the first explains why the election started.
 */
const FIRST_ATTEMPT_PRIORITY = 45;

function isFirstAttempt(run: RunView, { event }: SimultaneousFactsSummary): boolean {
  const open = run.elections.findLast(({ startEvent }) => startEvent <= event);
  return open !== undefined && !getRunHistory(run).hasAttempt(open.startEvent, event);
}

function describeResume(
  run: RunView,
  { resumed: nodes, attempts }: SimultaneousFactsSummary,
): KeyEventDescription | null {
  const [node] = nodes;
  if (node === undefined) return null;
  if (nodes.length > 1) {
    return createKeyEventDescription(
      'resume',
      nodes,
      createNarrationPhrase('resumeMany', { nodes: formatNameList(nodes) }),
    );
  }
  const opened = attempts.find((attempt) => attempt.node === node);
  if (opened !== undefined) {
    return createKeyEventDescription(
      'resume',
      nodes,
      createPhraseWithTerm(run, 'resumeAttempt', opened.key, { node }),
    );
  }
  return createKeyEventDescription('resume', nodes, createNarrationPhrase('resume', { node }));
}

function opened(
  run: RunView,
  { election, event }: SimultaneousFactsSummary,
): KeyEventDescription | null {
  if (election === null) return null;
  const { opener } = election;
  if (opener !== null) {
    return createKeyEventDescription(
      'electionOpened',
      [opener],
      createNarrationPhrase('openedBy', { node: opener }),
    );
  }
  return createKeyEventDescription(
    'electionOpened',
    [],
    event === 0
      ? (describeInitiallyDown(run) ?? createNarrationPhrase('openedAtStart'))
      : createNarrationPhrase('opened'),
  );
}

/** Chubby voting: the replicas without clients, drawn on the disc with their promises and the master lease. */
import type { AnyMessage } from '../../../../engine/protocol';
import type { Variables } from '../../../../sdk/styles';
import type { SpecialCaseDefinition } from '../../../../sdk/types';
import { detection } from '../../protocol/detection';
import { textbookTiming } from '../../protocol/params';
import type { ReplicaState } from '../../protocol/types';
import { votingAbout } from '../about';
import { getReplicaVariables, presentation, replicaRoles } from '../index';
import { getVotingDecorations } from './decorations';
import { leaseCard } from './leaseCard';
import { ANNOUNCEMENT_ROUND, FIRST_RENEWAL_ROUND } from './replicas';
import { votingRules } from './rules';
import { describeElection, describeLease, stateTexts } from './stateCaptions';

const IGNORES_RENEW =
  '{{node, Node}} ignores RENEW from {{from, node}}, because its vote for another candidate still binds it.';

const texts = {
  'word.RENEW.first': 'I am the master',
  'word.RENEW': 'Vote again?',
  'word.RENEW_ACK': 'Promised',
  'promise.other': 'Promised to {{to}}',
  'promise.self': 'Promised to itself',
  'promise.forgotten': 'Cannot vote yet',
  'card.title': 'Master lease',
  'card.empty': 'No holder',
  'card.expired': 'expired',
  'card.ifElected': 'if elected',
  'card.notElected': 'not elected',
  'card.notRenewed': 'not renewed',
  'column.promisedTo': 'Promised to',
  'row.quiet.word.RENEW': '[does|do] not promise {{peers}}',
  'quiet.word.RENEW': IGNORES_RENEW,
  'quiet.word.RENEW.first': IGNORES_RENEW,
  'row.quiet.word.WRITE_ACK': 'get[s|] <an acknowledgment|acknowledgments>',
  'quiet.word.WRITE_ACK': '{{node, Node}} learns that {{from, node}} has stored its epoch number.',
  'row.quiet.word.WRITE_ACK.own': 'store[s|] the epoch',
  'quiet.word.WRITE_ACK.own':
    '{{node, Node}} has stored its epoch number on its own disk. A majority must store it.',
};

const VARIABLES = new Set([
  ...['promisedBallot', 'acceptedMaster', 'masterEpoch', 'role', 'master'],
  ...['promiseUntil', 'promisedTo', 'waitUntil', 'ballot', 'leaseEnd'],
]);

/** The handlers keep `promisedTo` after the promise has expired, when it means nothing. */
function getVariables(s: ReplicaState): Variables {
  const promisedTo = s.promiseUntil === null ? null : s.promisedTo;
  return getReplicaVariables({ ...s, promisedTo }).filter(({ name }) => VARIABLES.has(name));
}

const bookkeeping = ['WRITE', 'WRITE_ACK'];

function isRoutine({ type, round }: AnyMessage): boolean {
  return bookkeeping.includes(type) || Number(round) > FIRST_RENEWAL_ROUND;
}

const QUIET = { shape: 'routine', color: 'quiet' } as const;

// Without clients there is no store, and only one kind of node. The captions describe the lease.
const {
  heldBy: _heldBy,
  kinds: _kinds,
  store: _store,
  centerText: _rule,
  lease: _lease,
  ...shared
} = presentation;

export const voting: SpecialCaseDefinition = {
  when: { clients: 0 },
  unusedParams: ['sessionLeaseMs', 'graceMs', 'lockDelayMs', 'serversReady'],
  description:
    'Each replica votes for at most one candidate. A majority makes it the master for one lease, which it renews by winning a majority again.',
  about: votingAbout,
  rules: votingRules,
  textbookTiming: { ...textbookTiming, detection },
  presentation: {
    ...shared,
    layout: 'circle',
    roles: { ...replicaRoles, master: { glyph: 'crown' } },
    messages: {
      ...shared.messages,
      RENEW: (message) => {
        if (message['round'] === ANNOUNCEMENT_ROUND)
          return { word: 'word.RENEW.first', initial: 'R', shape: 'announce', color: 'lead' };
        return {
          initial: 'R',
          ...(isRoutine(message) ? QUIET : { shape: 'request', color: 'ask' }),
        };
      },
      RENEW_ACK: (message) => ({
        initial: 'RA',
        ...(isRoutine(message) ? QUIET : { shape: 'answer', color: 'yes' }),
      }),
      WRITE: { label: 'New epoch', initial: 'W', ...QUIET },
      WRITE_ACK: { label: 'Epoch stored', initial: 'WA', ...QUIET },
    },
    actions: { 'row.quiet.word.WRITE_ACK.own': 'storeEpoch' },
    importances: { 'quiet.word.RENEW': 'main' },
    timers: { ...shared.timers, wait: { label: 'restart wait' } },
    routine: isRoutine,
    bookkeeping,
    explainNoLeader: describeElection,
    underLeader: describeLease,
    badge: () => null,
    variables: getVariables,
    keyVariables: ['promisedTo'],
    summaryVariables: ['promisedTo'],
    decorations: getVotingDecorations,
    nodeView: { decorations: getVotingDecorations },
    hasCountdowns: true,
    card: leaseCard,
    texts: {
      ...shared.texts,
      'mark.leader': 'master (holds the master lease)',
      'mark.claims': 'stale master',
      ...texts,
      ...stateTexts,
    },
  },
};

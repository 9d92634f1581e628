/**
 * English caption templates for events that the algorithm has no caption for. A generic caption
 * combines a cause, an optional state change and the messages sent, under the key
 * `step_<cause>_<change>_<send>`.
 */
import { formatNameList } from '../phraseFormat';

/** Templates for messages that are dropped, or queued on arrival. */
const messageTexts = {
  nothing: 'Nothing changes.',
  dropLost: 'The {{message}} message from {{from, node}} to {{to, node}} is lost.',
  dropCut:
    'The {{message}} message from {{from, node}} does not reach {{to, node}} because the link is down.',
  dropCrashed:
    'The {{message}} message from {{from, node}} is discarded because {{to, node}} is down.',
  dropBlocked:
    'The {{message}} message from {{from, node}} to {{to, node}} is dropped because this message type is blocked.',
  dropOwnBlocked:
    "{{from, Node}}'s {{message}} message to itself is dropped because this message type is blocked.",
  dropOwn: '{{from, Node}} is down and never handles its own {{message}} message.',
  dropByHand: 'The {{message}} message from {{from, node}} to {{to, node}} is dropped manually.',
  dropped: 'The {{message}} message from {{from, node}} to {{to, node}} is not delivered.',
  arriveDown: 'The {{message}} message from {{from, node}} is queued because {{to, node}} is down.',
  arrivePaused:
    'The {{message}} message from {{from, node}} is queued because {{to, node}} is paused.',
  arriveWriting:
    'The {{message}} message from {{from, node}} is queued because {{to, node}} is writing to disk.',
  arriveBusy:
    'The {{message}} message from {{from, node}} is queued because {{to, node}} is handling earlier events first.',
};

/**
 * Caption clauses that say why a node acted. In a pair, the first form starts a longer sentence and
 * the second stands alone.
 */
const CAUSES: { readonly [cause: string]: string | readonly [string, string] } = {
  start: '{{node, Node}} starts',
  restart: '{{node, Node}} restarts with its saved state',
  restartUnsaved: '{{node, Node}} restarts with no saved state',
  restartWiped: '{{node, Node}} restarts with an empty disk',
  deliver: '{{node, Node}} receives {{message}} from {{from, node}}',
  own: '{{node, Node}} receives its own {{message}} message',
  timer: ['When its {{timer}} expires, {{node, node}}', "{{node, Node}}'s {{timer}} expires"],
  written: [
    'When its disk write completes, {{node, node}}',
    "{{node, Node}}'s disk write completes",
  ],
  request: '{{node, Node}} receives a client request',
  act: '{{node, Node}} receives a command',
};

/**
 * Caption clauses for a node's state change. Keys ending in `In` include the term or ballot, as in
 * "term 2".
 */
const CHANGES = {
  '': '',
  leads: 'becomes the {{leaderWord}}',
  leadsIn: 'becomes the {{leaderWord}} for {{word}} {{attempt}}',
  follows: 'follows {{leader, node}}',
  followsIn: 'follows {{leader, node}} in {{word}} {{attempt}}',
  yields: 'steps down to follow {{leader, node}}',
  yieldsIn: 'steps down to follow {{leader, node}} in {{word}} {{attempt}}',
  resignsIn: 'steps down in {{word}} {{attempt}}',
  entersIn: 'enters {{word}} {{attempt}}',
  keepsIn: 'enters {{word}} {{attempt}} with {{leader, node}} still as its {{leaderWord}}',
  staysIn: 'enters {{word}} {{attempt}} while it still names itself as the {{leaderWord}}',
  forgets: 'no longer has a {{leaderWord}}',
  opens: 'starts an election',
  opensIn: 'starts an election for {{word}} {{attempt}}',
  becomes: 'enters the “{{role}}” state',
} as const;

/** Clauses for what the node sent or, if it sent nothing, what it now waits for. */
const SENDS = {
  '': '',
  one: 'sends {{sent}} to {{to, node}}',
  many: 'sends {{sent}} to {{count}} nodes',
  mixed: 'sends {{count}} messages',
  self: 'sends {{sent}} to itself',
  writes: 'starts writing to disk',
  waits: 'sets its {{wait}}',
  resets: 'resets its {{wait}}',
} as const;

/** Joins the nonempty clauses as "a, b and c". */
function joinClauses(clauses: readonly string[]): string {
  return formatNameList(clauses.filter((text) => text !== ''));
}

function buildCombinations(): { readonly [key: string]: string } {
  const all: { [key: string]: string } = {};
  for (const [cause, opening] of Object.entries(CAUSES)) {
    for (const [change, changed] of Object.entries(CHANGES)) {
      for (const [send, sent] of Object.entries(SENDS)) {
        const effects = joinClauses([changed, sent]);
        let text = joinClauses([String(opening), changed, sent]);
        // "n1 starts, starts an election" would stutter.
        if (cause === 'start' && effects !== '') text = `At startup, {{node, node}} ${effects}`;
        if (typeof opening !== 'string')
          text = effects === '' ? opening[1] : `${opening[0]} ${effects}`;
        all[`step_${cause}_${change}_${send}`] = `${text}.`;
      }
    }
  }
  return all;
}

export const stepCaptionTexts: { readonly [key: string]: string } = {
  ...messageTexts,
  ...buildCombinations(),
};

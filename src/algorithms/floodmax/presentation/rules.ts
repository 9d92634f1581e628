/** The pseudocode and captions of FloodMax. */
import type { Step } from '../../../engine/protocol';
import type { RuleCaptionContext, TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const source = 'Lynch, Distributed Algorithms, section 4.1';
const ROUNDS_SOURCE = 'Conclave’s implementation of synchronous rounds';

const hasSent = ({ effects }: Step): boolean => effects.some((effect) => effect.do === 'send');

function describeRoundEnd({ step, before, after }: RuleCaptionContext<State, Params>) {
  const outcome = after.maxId > before.maxId ? 'learns' : hasSent(step) ? 'repeats' : 'silent';
  return { outcome, round: after.rounds, maxId: after.maxId };
}

export const rules: TypedRuleTable<State, Params> = {
  FM1: {
    group: 'On start',
    source,
    do: ['maxId := own ID; rounds := 0', 'start a round'],
    row: 'start[s|] with [its|their] own ID',
    reason: { true: 'and send[s|] it to all neighbors' },
    caption: {
      by: 'sends',
      true: '{{node, Node}} knows only its own ID, {{maxId}}, and sends it to its neighbors in round 1.',
      false: '{{node, Node}} knows only its own ID, {{maxId}}, and has no neighbors.',
    },
    getValues: ({ step, after }) => ({ maxId: after.maxId, sends: hasSent(step) }),
  },
  FM2: {
    group: 'At the start of a round',
    source,
    if: 'OptFloodMax is off, or maxId is new',
    do: 'send MAX(maxId, rounds + 1) to all neighbors',
  },
  FM3: {
    group: 'On MAX(id, round)',
    source: ROUNDS_SOURCE,
    if: 'that round is over, or the message is a duplicate',
    do: 'ignore it',
    row: 'ignore[s|] <an ID|IDs>',
    caption: {
      by: 'reason',
      late: '{{node, Node}} ignores ID {{id}} from {{from, node}}, because it has already completed round {{round}}.',
      duplicate: '{{node, Node}} ignores a second message from {{from, node}} for round {{round}}.',
    },
    getValues: ({ before, message: { id, round } }) => ({
      reason: Number(round) <= before.rounds ? 'late' : 'duplicate',
      id: Number(id),
      round: Number(round),
    }),
  },
  FM4: {
    group: 'On MAX(id, round)',
    source: ROUNDS_SOURCE,
    do: [
      'otherwise, store id for that round',
      'once every neighbor has sent its ID for this round, end the round (not in OptFloodMax)',
    ],
    importance: 'minor',
    row: 'collect[s|] <an ID|IDs>< from {{peers}}|>',
    reason: 'to compare with [its|their] maximum',
    caption: {
      by: 'wait',
      early:
        '{{node, Node}} is still in round {{current}}, so it saves ID {{id}} from {{from, node}} for round {{round}}.',
      neighbors:
        '{{node, Node}} receives ID {{id}} from {{from, node}}. It stays in round {{round}} until it has heard from every neighbor.',
      timer:
        '{{node, Node}} receives ID {{id}}, which {{from, node}} sent in round {{round}}, and stores it to compare with its maximum.',
    },
    getValues: ({ before: { rounds }, params, message: { id, round } }) => ({
      wait: Number(round) > rounds + 1 ? 'early' : params.optimized ? 'timer' : 'neighbors',
      id: Number(id),
      round: Number(round),
      current: rounds + 1,
    }),
  },
  FM5: {
    group: 'On the round timer (OptFloodMax)',
    source: ROUNDS_SOURCE,
    do: 'handle the messages that arrive by the deadline, then end the round',
    row: 'wait[s|] for the deadline',
    caption: '{{node, Node}} accepts messages for round {{round}} until the deadline.',
    getValues: ({ after }) => ({ round: after.rounds + 1 }),
  },
  FM6: {
    group: 'At the end of a round',
    source,
    do: [
      'maxId := the highest of maxId and this round’s IDs',
      'rounds := rounds + 1',
      'if rounds < diameter: start a round, else decide',
    ],
    priority: 1,
    importance: { silent: 'minor' },
    row: { learns: 'learn[s|] <maximum {{maxId}}|higher IDs>', other: 'see[s|] no higher ID' },
    action: { learns: 'learnMaximum(maxId)' },
    reason: {
      learns: 'and send[s|] it on',
      repeats: 'and send[s|] <ID {{maxId}}|the maximum> again',
      other: 'and stay[s|] silent',
    },
    caption: {
      by: 'outcome',
      learns:
        '{{node, Node}} completes round {{round}} with a new maximum, ID {{maxId}}, and sends it to its neighbors.',
      repeats:
        '{{node, Node}} completes round {{round}} without seeing a higher ID, and sends ID {{maxId}} again.',
      silent:
        '{{node, Node}} completes round {{round}} without seeing a higher ID, so it has nothing new to send.',
    },
    getValues: describeRoundEnd,
  },
  FM7: {
    group: 'To decide, after the last round',
    source,
    if: 'maxId = own ID',
    do: 'become the leader',
    priority: 2,
    row: '[has|have] the highest ID and win[s|]',
    reason: 'after the last round',
    caption:
      '{{node, Node}} completes its last round and has seen no ID above its own. It becomes the leader.',
  },
  FM8: {
    group: 'To decide, after the last round',
    source,
    else: { of: 'FM7', if: 'maxId > own ID' },
    do: 'otherwise, follow the node with ID maxId',
    priority: 2,
    row: 'follow[s|] {{leader, node}}',
    action: 'follow',
    reason: 'the highest ID that [it has|they have] seen',
    caption:
      '{{node, Node}} completes its last round, and the highest ID that it has seen is {{maxId}}. It follows {{leader, node}}.',
    getValues: ({ after }) => ({ leader: after.leader }),
  },
};

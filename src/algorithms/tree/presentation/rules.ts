/** The pseudocode and captions of the election in a tree. */
import type { Step } from '../../../engine/protocol';
import { formatNameList } from '../../../lib/formatNameList';
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const source = 'Fokkink, Distributed Algorithms, section 9.2';
const afterWakeup = 'After the last WAKEUP, and after each token';

const isLeaf = ({ world, node }: Step): boolean =>
  (world.topology?.neighbors.get(node ?? '')?.length ?? 1) === 1;

export const rules: TypedRuleTable<State, Params> = {
  TE1: {
    group: 'To initiate',
    source,
    if: 'the node is asleep',
    do: 'wake up, and send WAKEUP to all neighbors',
    row: 'start[s|] the election',
    reason: 'and send[s|] WAKEUP to all neighbors',
    caption: '{{node, Node}} starts the election by sending WAKEUP to all its neighbors.',
  },
  TE2: {
    group: 'On WAKEUP',
    source,
    if: 'the node is asleep',
    do: 'wake up, and send WAKEUP to all neighbors',
    priority: 1,
    row: 'wake[s|] up',
    reason: 'and send[s|] WAKEUP to all neighbors',
    caption:
      '{{node, Node}} wakes up and sends WAKEUP to all its neighbors, including {{from, node}}.',
  },
  TE3: {
    group: 'On WAKEUP',
    source,
    if: 'the sender’s WAKEUP is missing',
    do: ['count it', 'if it was the last one: handle the queued tokens'],
    importance: 'minor',
    row: 'get[s|] <a wakeup|wakeups>< from {{peers}}|>',
    caption: {
      by: 'phase',
      wakeup:
        '{{node, Node}} receives the WAKEUP from {{from, node}}. It still needs one from {{wakeups, node}}.',
      tokens:
        '{{node, Node}} now has a WAKEUP from every neighbor. It lacks tokens from {{tokens, node}}, and waits until only one is missing.',
    },
    getValues: ({ after }) => ({
      phase: after.missingWakeups.length > 0 ? 'wakeup' : 'tokens',
      wakeups: formatNameList(after.missingWakeups),
      tokens: formatNameList(after.missingTokens),
    }),
  },
  TE4: {
    group: 'On TOKEN(id)',
    source,
    if: 'a WAKEUP is missing',
    do: 'queue the token',
    importance: 'minor',
    row: 'queue[s|] <a token|tokens>',
    caption:
      '{{node, Node}} queues the token from {{from, node}}, because it still needs a WAKEUP from {{wakeups, node}}.',
    getValues: ({ after }) => ({ wakeups: formatNameList(after.missingWakeups) }),
  },
  TE5: {
    group: 'On TOKEN(id)',
    source,
    if: 'the sender’s token is missing',
    lines: ['else if the sender’s token is missing:', '  count it; highest := max(highest, id)'],
    importance: 'minor',
    row: { TOKEN: 'count[s|] <a token|tokens>', other: 'count[s|] the queued tokens' },
    caption: {
      by: 'type',
      TOKEN:
        '{{node, Node}} counts the token from {{from, node}}, and the highest ID that it knows is {{highest}}. It lacks tokens from {{tokens, node}}, and waits until only one is missing.',
      WAKEUP:
        '{{node, Node}} now has a WAKEUP from every neighbor, and counts its queued tokens. It lacks tokens from {{tokens, node}}, and waits until only one is missing.',
    },
    getValues: ({ step, after }) => ({
      type: step.message?.type ?? '',
      highest: after.highest,
      tokens: formatNameList(after.missingTokens),
    }),
  },
  TE6: {
    group: afterWakeup,
    source,
    if: 'exactly one neighbor’s token is missing',
    do: ['parent := that neighbor', 'send TOKEN(highest) to the parent'],
    priority: 2,
    row: {
      inner: 'pass[es|] <ID {{highest}}|the highest IDs> <to {{parent, node}}|on>',
      other: 'send[s|] [its|their] own ID< to {{parent, node}}|>',
    },
    action: { inner: 'passId(highest)' },
    reason: {
      wokenLeaf: 'after waking up as [a leaf|leaves]',
      leaf: 'as [a leaf|leaves]',
      other: 'because all other neighbors have sent a token',
    },
    caption: {
      by: 'position',
      wokenLeaf:
        '{{node, Node}} wakes up, returns the WAKEUP and, as a leaf, sends a token with its own ID to its only neighbor, {{parent, node}}.',
      leaf: '{{node, Node}} is a leaf and has learned that its only neighbor, {{parent, node}}, is awake, so it sends a token with its own ID.',
      inner:
        '{{node, Node}} has tokens from all neighbors but {{parent, node}}, which becomes its parent. It sends {{parent, node}} a token with ID {{highest}}, the highest on its side of the tree.',
    },
    getValues: ({ before, after: { parent, highest }, step }) => {
      const leaf = before.role === 'asleep' ? 'wokenLeaf' : 'leaf';
      return { parent, highest, position: isLeaf(step) ? leaf : 'inner' };
    },
  },
  TE7: {
    group: afterWakeup,
    source,
    if: 'no token is missing',
    do: [
      'leader := the node whose ID is highest',
      'send TOKEN(highest) to all neighbors except the parent',
    ],
    priority: 3,
    row: { leader: '[has|have] the highest ID and win[s|]', other: 'follow[s|] {{leader, node}}' },
    action: { other: 'follow' },
    reason: 'now that [it has|they have] a token from every neighbor',
    caption: {
      by: 'position',
      leader:
        '{{node, Node}} has a token from every neighbor, and none had a higher ID than its own. It becomes the leader.',
      inner:
        '{{node, Node}} has a token from every neighbor, so {{highest}} is the highest ID in the whole tree. It follows {{leader, node}} and passes the result outward.',
      leaf: '{{node, Node}} learns from its parent’s token that {{highest}} is the highest ID in the whole tree. It follows {{leader, node}}.',
    },
    getValues: ({ after: { role, highest, leader }, step }) => ({
      highest,
      leader,
      position: role === 'leader' ? role : isLeaf(step) ? 'leaf' : 'inner',
    }),
  },
};

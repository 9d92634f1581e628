/** The "What if?" switches of textbook Bully. */
import { createBugFactory } from '../../../fuzz/mutation/defineBug';
import {
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { Context, MessageContext } from '../../../engine/protocol';
import type { CaptionVariants } from '../../../sdk/ruleTable';
import { getCaptionValues, rules } from '../presentation/rules';
import type { Params, State } from '../protocol/types';

const defineBug = createBugFactory<State, Params>({
  table: rules,
  getCaptionValues,
  variants: ['textbook'],
});

const getCaptions = (rule: string): CaptionVariants => rules[rule]?.caption as CaptionVariants;

/** The correct caption says that the coordinator has announced itself. */
const UNANNOUNCED_ER3 = {
  caption: {
    ...getCaptions('ER3'),
    true: '{{node, Node}} replies OK to {{from, node}}. It does not start an election, because it has just become the coordinator.',
  },
};

export const coordinatorNotAnnounced = defineBug({
  id: 'coordinator-not-announced',
  question: 'What if the winner does not announce itself?',
  explanation:
    'A node that gets no OK becomes the coordinator without sending COORDINATOR. The lower nodes never learn who won, and keep starting elections.',
  changedRule: 'No OK in time: become the coordinator[-, and send COORDINATOR to all lower IDs-].',
  prevention:
    'The winner sends COORDINATOR to all lower nodes. They stop waiting and follow it, which ends the election.',
  property: 'B2',
  consequence: 'The nodes never agree on a coordinator',
  mutate: wrapTimerHandler('okWait', (handle) => (s, ctx, key) => {
    handle(s, overrideHandlerContext<Context>(ctx, { send: () => undefined }), key);
  }),
  changes: {
    WN1: {
      lines: ['win: leader := i; status := NORMAL', '  send nothing'],
      row: 'take[s|] over and tell[s|] no one',
      caption: {
        by: 'case',
        expiredAlone:
          '{{node, Node}} receives no OK within {{okMs, duration}} and declares itself coordinator, but notifies no other node.',
        forcedAlone:
          '{{node, Node}} times out early while waiting for an OK and declares itself coordinator, but notifies no other node.',
      },
    },
    ER3: UNANNOUNCED_ER3,
  },
});

export const noCoordinatorTimeout = defineBug({
  id: 'no-coordinator-timeout',
  question: 'What if a node waits forever after an OK?',
  explanation:
    'A node that receives an OK sets no timeout for the COORDINATOR message. If the higher node crashes or has already announced itself, the waiting node never learns who won.',
  changedRule:
    'On OK: wait for COORDINATOR[-, with a longer timeout. If none arrives, start a new election-].',
  prevention:
    'A node that receives an OK waits only a limited time for COORDINATOR, and then starts a new election. A missed announcement or a crashed winner therefore only delays the result.',
  property: 'B2',
  consequence: 'A node waits forever for a coordinator',
  mutate: wrapMessageHandler('OK', (handle) => (s, m, ctx) => {
    handle(s, m, overrideHandlerContext<MessageContext>(ctx, { setTimer: () => undefined }));
  }),
  changes: {
    OK1: {
      lines: [
        'if status is ELECTING:',
        '  cancel okWait',
        '  status := WAITING; do not start coordWait',
      ],
      row: 'get[s|] an OK, set[s|] no timeout',
      caption:
        '{{node, Node}} receives OK from {{from, node}}, which has a higher ID. It now waits for a COORDINATOR message, with no timeout.',
    },
  },
});

export const noElectionOnRestart = defineBug({
  id: 'no-election-on-restart',
  question: 'What if a node sends nothing when it restarts?',
  explanation:
    'A node sends neither ELECTION nor COORDINATOR when it restarts. A lower node then gets no OK, and declares itself coordinator although a higher one is alive. If the highest node restarts, the others do not learn that it is back.',
  prevention:
    'A restarted node sends COORDINATOR if it has the highest ID, and otherwise starts an election. Either way, all nodes end up following the highest live node, as long as messages arrive in time.',
  property: 'B1',
  consequence: 'The nodes disagree about the coordinator',
  mutate: (layer) => ({
    ...layer,
    onRestart: (s, ctx) =>
      layer.onRestart(s, overrideHandlerContext(ctx, { send: () => undefined })),
  }),
  changes: {
    ST1: {
      lines: [
        'if i has the highest ID:',
        '  leader := i',
        '  send COORDINATOR to all other nodes, except after a restart',
      ],
      row: { restartAlone: 'take[s|] over and tell[s|] no one' },
      caption: {
        ...getCaptions('ST1'),
        restartAlone:
          '{{node, Node}} {{restarts}}. It has the highest ID, so it declares itself coordinator, but notifies no other node.',
      },
    },
    ST2: {
      lines: ['else: leader := none; start an election', '  after a restart, send no ELECTION'],
      row: { restart: 'wait[s|] without asking' },
      caption: {
        ...getCaptions('ST2'),
        restart:
          '{{node, Node}} {{restarts}} and waits {{okMs, duration}} for an OK, but sends no ELECTION.',
      },
    },
    ER3: UNANNOUNCED_ER3,
  },
});

export const bugs = [coordinatorNotAnnounced, noCoordinatorTimeout, noElectionOnRestart];

/** The "What if?" switches of the ZooKeeper election recipe. */
import type { Context } from '../../../engine/protocol';
import { createBugFactory, overrideConditions } from '../../../fuzz/mutation/defineBug';
import {
  castLayerState,
  wrapHandlerContexts,
  wrapMessageHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { clientRules } from '../presentation/clientRules';
import { acceptPacket } from '../protocol/clientConnection';
import type { ClientContext, ClientState, Params, ZnodePacket } from '../protocol/types';

const defineBug = createBugFactory<ClientState, Params>({ table: clientRules });

/** Without `careful`, even the correct recipe allows two candidates to act as leader. */
const SPLIT_BRAIN = {
  property: 'Z8',
  consequence: 'Two candidates act as leader',
  params: { careful: true },
};

const leadsWhenWatchFires = wrapMessageHandler('NodeDeleted', () => (state, message, context) => {
  const s = castLayerState<ClientState>(state);
  const m = message as ZnodePacket;
  const ctx = context as unknown as ClientContext;
  if (!acceptPacket(s, m, ctx) || s.watching !== m.node) return;
  s.watching = null;
  if (s.asked.includes('delete')) return;
  ctx.rule('EL4');
  s.leads = true;
  ctx.becomes('leader', 'watchFired');
  ctx.believes(ctx.self, s.czxid);
});

/** A false leader that reads the queue after all, such as on reconnecting, rejoins it. */
const stopsLeadingWhenQueued = wrapMessageHandler(
  'GetChildrenReply',
  (handle) => (state, m, ctx) => {
    const s = castLayerState<ClientState>(state);
    handle(state, m, ctx);
    if (s.target !== null) s.leads = false;
  },
);

export const noRecheckAfterWatch = defineBug({
  id: 'zookeeper-no-recheck-after-watch',
  question: 'What if a candidate leads as soon as its watch fires?',
  explanation:
    'A candidate takes over when the znode ahead of it is deleted, without reading the queue again. That znode may have belonged to another waiting candidate, not to the leader.',
  prevention:
    'When its watch fires, a candidate reads the queue again and leads only if its znode is first. Otherwise it watches the znode that is now ahead of it.',
  ...SPLIT_BRAIN,
  mutate: (part) => stopsLeadingWhenQueued(leadsWhenWatchFires(part)),
  changes: {
    EL4: {
      lines: ['if it is the watched znode: become the leader'],
      row: 'lead[s|] without checking',
      caption:
        '{{node, Node}}’s watch fires. It becomes the leader without checking that it is first in the queue.',
    },
  },
  texts: {
    'why.watchFired': 'its watch fired',
    'why.assumesFirst': 'it believes that it is first in the queue',
  },
  present: () => ({ leadsBy: 'why.assumesFirst' }),
});

function keepLeading(ctx: Context): Context {
  const leaderOnly = overrideConditions(ctx, 'given', {
    EL5: (holds, values) => ctx.when('EL5', holds, values),
  });
  return overrideConditions(leaderOnly, 'when', { EL5: () => false });
}

export const ignoresDisconnect = defineBug({
  id: 'zookeeper-ignores-disconnect',
  question: 'What if a disconnected leader keeps leading?',
  explanation:
    'A leader that loses its connection does not step down. Its session can expire and the next candidate can take over before it notices.',
  prevention:
    'A leader stops acting as soon as it is disconnected. The client times out sooner than its session does, so it normally stops before the next candidate can take over. A leader whose process pauses or whose clock runs slow can still be too late, which is why fencing tokens are needed.',
  ...SPLIT_BRAIN,
  mutate: (part) => wrapHandlerContexts(Object.keys(part.on), keepLeading)(part),
  changes: {
    EL5: {
      lines: ['if acting as leader: keep acting as leader'],
      row: 'lead[s|] on while disconnected',
      caption:
        '{{node, Node}} is disconnected and cannot tell whether it is still the leader, but keeps acting as leader.',
    },
  },
});

export const bugs = [noRecheckAfterWatch, ignoresDisconnect];

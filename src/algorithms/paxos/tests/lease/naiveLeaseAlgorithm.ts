/**
 * Test-only implementation of the naive majority lease that the paper's introduction warns about.
 * It has no prepare phase, and an acceptor that has accepted one proposer rejects all others until
 * its timer expires.
 */
import type { Algorithm, ProtocolLayer } from '../../../../engine/protocol';
import { algorithm } from '../../index';
import { encodeBallot } from '../../protocol/lease/ballotEncoding';
import { paxosLeaseVariant } from '../../variants/paxosLease';
import { leaseLayer } from '../../protocol/lease/handlerTable';
import { startRetryTimer } from '../../protocol/lease/proposer';
import type {
  LeaseHandlerContext,
  LeaseMessages,
  LeaseParams,
  PaxosLeaseNodeState,
  PaxosLeaseTimerName,
} from '../../protocol/lease/types';

function proposeWithoutPrepare(s: PaxosLeaseNodeState, ctx: LeaseHandlerContext): void {
  if (s.held !== null) return;
  const { leaseUs } = ctx.params;
  s.run += 1;
  s.ballot = encodeBallot({ run: s.run, restarts: 0, proposer: ctx.self }, ctx.all);
  s.phase = 'propose';
  s.accepts = [];
  s.untilUs = ctx.now + leaseUs;
  ctx.setTimer('lease', leaseUs, s.timer);
  startRetryTimer(ctx);
  const proposal = { b: s.ballot, owner: ctx.self, forUs: leaseUs, extends: false };
  for (const to of ctx.all) ctx.send(to, { type: 'Propose', ...proposal });
}

const naiveLayer: ProtocolLayer<
  PaxosLeaseNodeState,
  LeaseMessages,
  PaxosLeaseTimerName,
  LeaseParams
> = {
  ...leaseLayer,
  onStart: proposeWithoutPrepare,
  on: {
    ...leaseLayer.on,
    Propose: (s, m, ctx) => {
      if (s.accepted !== null && s.accepted.owner !== m.owner) {
        ctx.reply({ type: 'Nack', b: m.b, maxBal: s.accepted.ballot });
        return;
      }
      s.accepted = { ballot: m.b, owner: m.owner };
      ctx.setTimer('accepted', m.forUs);
      ctx.reply({ type: 'ProposeReply', b: m.b, extends: false });
    },
    // A rejected proposer can only wait, because it cannot revoke what the acceptors granted to
    // others.
    Nack: () => undefined,
  },
  timeouts: { ...leaseLayer.timeouts, retry: proposeWithoutPrepare },
};

/** Paxos with the naive lease in place of PaxosLease. */
export const naiveLeaseAlgorithm: Algorithm = {
  ...algorithm,
  variants: {
    ...algorithm.variants,
    lease: {
      ...paxosLeaseVariant,
      kinds: { replica: { parts: { paxos: naiveLayer }, order: ['paxos'] } },
    },
  },
};

/**
 * Test-only implementation of the naive majority lease that the paper's introduction warns about.
 * It has no prepare phase, and an acceptor that has accepted one proposer rejects all others until
 * its timer expires.
 */
import type { Algorithm, ProtocolLayer } from '../../../../engine/protocol';
import { algorithm } from '../../index';
import { encodeBallot } from '../../protocol/lease/ballotEncoding';
import { layer } from '../../protocol/lease/layer';
import type { Ctx, LeaseState, Messages } from '../../protocol/lease/types';
import { startRetryTimer } from '../../protocol/proposer';
import type { LeaseParams } from '../../protocol/types';

function proposeWithoutPrepare(s: LeaseState, ctx: Ctx): void {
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

type LeaseLayer = ProtocolLayer<LeaseState, Messages, string, LeaseParams>;

const leaseLayer = layer as unknown as LeaseLayer;

const naiveLayer: LeaseLayer = {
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
      ...algorithm.variants?.['lease'],
      kinds: { replica: { parts: { paxos: naiveLayer }, order: ['paxos'] } },
    },
  },
};
